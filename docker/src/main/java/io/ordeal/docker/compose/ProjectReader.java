package io.ordeal.docker.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads a resolved document, and checks what concerns several services: their order and their addresses. */
final class ProjectReader {

    private static final String ADDRESS =
            "((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])\\.){3}(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";

    private ProjectReader() {}

    static ComposeProject read(ComposeValue document, Path base) {
        ComposeValue all = document.get(ProjectFiles.SERVICES);
        var services = new ArrayList<ComposeService>();
        int containers = 0;
        for (var service : all.fields().entrySet()) {
            services.add(new ServiceReader(service.getValue(), document, base).read(service.getKey()));
            containers += services.getLast().replicas();
            if (containers > ServiceReader.MAX_CONTAINERS) {
                throw all.problem("there are more than %s containers".formatted(ServiceReader.MAX_CONTAINERS));
            }
        }
        var checked = new LinkedHashSet<String>();
        all.fields().keySet().forEach(name -> checkOrder(all, name, new ArrayList<>(), checked));
        return new ComposeProject(List.copyOf(services), subnet(document));
    }

    private static void checkOrder(ComposeValue services, String name, List<String> waiting, Set<String> checked) {
        if (checked.contains(name)) {
            return;
        }
        waiting.add(name);
        services.get(name).at("depends_on").fields().forEach((other, dependency) -> {
            if (waiting.contains(other)) {
                throw dependency.problem("services wait for each other in a cycle: %s, %s"
                        .formatted(String.join(", ", waiting.subList(waiting.indexOf(other), waiting.size())), other));
            }
            checkOrder(services, other, waiting, checked);
        });
        waiting.removeLast();
        checked.add(name);
    }

    private static Optional<String> subnet(ComposeValue document) {
        var subnets = new LinkedHashSet<String>();
        Map<String, String> owners = new LinkedHashMap<>();
        document.get(ProjectFiles.SERVICES)
                .fields()
                .forEach((name, service) -> service.at("networks")
                        .fields()
                        .forEach((network, attachment) -> attachment
                                .find("ipv4_address")
                                .filter(address -> !address.text().isEmpty())
                                .ifPresent(address -> {
                                    subnets.add(subnetOf(address, network, document));
                                    if (subnets.size() > 1 || owners.containsValue(name)) {
                                        throw SupportedKeys.refusal(
                                                address,
                                                "a node has one address, and all fixed addresses are in one subnet");
                                    }
                                    if (owners.put(address.text(), name) != null
                                            || ServiceReader.replicas(service) > 1) {
                                        throw address.problem("several containers have the address " + address.text());
                                    }
                                })));
        return subnets.stream().findFirst();
    }

    private static String subnetOf(ComposeValue address, String network, ComposeValue document) {
        long bits = bits(address.text(ADDRESS, "an IPv4 address"));
        return document.at("networks").at(network).at("ipam").elements("config").stream()
                .map(range -> range.get("subnet").text())
                .filter(subnet -> subnet.matches(ADDRESS + "/(3[0-2]|[12]?[0-9])"))
                .filter(subnet -> {
                    String[] parts = subnet.split("/", 2);
                    return (bits(parts[0]) ^ bits) >> (32 - Integer.parseInt(parts[1])) == 0;
                })
                .findFirst()
                .orElseThrow(() -> address.problem(
                        "%s is in no subnet of the network %s; give the network ipam: {config: [subnet: ...]}"
                                .formatted(address.text(), network)));
    }

    private static long bits(String address) {
        long bits = 0;
        for (String part : address.split("\\.", -1)) {
            bits = bits << 8 | Integer.parseInt(part);
        }
        return bits;
    }
}
