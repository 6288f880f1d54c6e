package io.ordeal.docker.node;

import io.ordeal.docker.engine.DockerProblem;
import io.ordeal.nemesis.fault.DiskLoss;
import io.ordeal.nemesis.fault.PowerFailure;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads what {@code disk-control} prints about a power failure; {@code disk-loss.h} describes the lines. */
final class LossReport {

    private LossReport() {}

    /** @throws DockerProblem if the report is not complete */
    static PowerFailure read(List<String> report) {
        var losses = new ArrayList<DiskLoss>();
        var unseen = new ArrayList<String>();
        for (String line : report) {
            String[] words = line.split("\t", -1);
            if (words.length < 3) {
                break;
            }
            long first = Long.parseLong(words[1]);
            long second = Long.parseLong(words[2]);
            if (words[0].equals("bytes")) {
                return new PowerFailure(second, first, losses, unseen);
            }
            String file = path(words[3]);
            switch (words[0]) {
                case "length" -> losses.add(new DiskLoss.Length(file, first, second));
                case "range" -> losses.add(new DiskLoss.Range(file, first, second));
                case "creation" -> losses.add(new DiskLoss.Creation(file));
                case "deletion" -> losses.add(new DiskLoss.Deletion(file));
                case "rename" -> losses.add(new DiskLoss.Rename(file, path(words[4])));
                default -> unseen.add(file);
            }
        }
        throw new DockerProblem("disk-control did not say what the power failure has lost: " + report);
    }

    private static String path(String name) {
        return URLDecoder.decode(name, StandardCharsets.UTF_8);
    }
}
