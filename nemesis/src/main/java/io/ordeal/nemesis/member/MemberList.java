package io.ordeal.nemesis.member;

import io.ordeal.nemesis.topology.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The members of a cluster at one moment, as {@code GET /v2/members} returns them. */
record MemberList(List<Member> members) {

    private static final Pattern MEMBER =
            Pattern.compile("\\{\"id\":\"(\\w+)\",\"name\":\"[^\"]*\",\"peerURLs\":\\[\"([^\"]*)\"");

    record Member(String id, String peerUrl) {}

    static MemberList of(String body) {
        return new MemberList(MEMBER.matcher(body)
                .results()
                .map(each -> new Member(each.group(1), each.group(2)))
                .toList());
    }

    int size() {
        return members.size();
    }

    List<String> peerUrls() {
        return members.stream().map(Member::peerUrl).toList();
    }

    boolean has(String id) {
        return members.stream().anyMatch(member -> member.id().equals(id));
    }

    /** Returns the id of the member with this peer URL. */
    Optional<String> idAt(String peerUrl) {
        return members.stream()
                .filter(member -> member.peerUrl().equals(peerUrl))
                .map(Member::id)
                .findFirst();
    }

    /** Returns the members that have no host: it was destroyed, or never started. */
    List<String> idsWithoutHost(EtcdHosts hosts) {
        List<String> there = hosts.nodes().stream().map(hosts::peerUrl).toList();
        return members.stream()
                .filter(member -> !there.contains(member.peerUrl()))
                .map(Member::id)
                .toList();
    }

    /** Returns the names of the members, or their ids if they have no host. */
    String text(EtcdHosts hosts) {
        String names = hosts.nodes().stream()
                .filter(node -> idAt(hosts.peerUrl(node)).isPresent())
                .map(NodeName::value)
                .collect(Collectors.joining(" "));
        return idsWithoutHost(hosts).stream().map(id -> " " + id).collect(Collectors.joining("", names, ""));
    }
}
