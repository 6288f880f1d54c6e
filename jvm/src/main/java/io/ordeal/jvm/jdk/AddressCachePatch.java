package io.ordeal.jvm.jdk;

import java.util.List;

/** The JDK caches no addresses. A name that an earlier simulation has looked up, or has not found, may have another address now. */
final class AddressCachePatch {
    private AddressCachePatch() {}

    static void declare(Patch patch) {
        for (String seconds : List.of("get()I", "getNegative()I", "getStale()I")) {
            patch.atReturn(
                    "sun/net/InetAddressCachePolicy",
                    seconds,
                    code -> code.pop().iconst_0());
        }
    }
}
