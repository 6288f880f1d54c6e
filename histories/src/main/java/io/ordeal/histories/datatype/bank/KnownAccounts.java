package io.ordeal.histories.datatype.bank;

import io.ordeal.histories.audit.Anomalies;
import io.ordeal.histories.audit.Phrases;
import io.ordeal.histories.op.Operation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds accounts that should not exist. If the test lists its accounts or opens them, every other one is unknown. Otherwise an account may be older than the
 * history, but its balance cannot change unless a transfer names it. A history without any transfer may be an excerpt, so it says nothing about that.
 */
final class KnownAccounts {

    private static final String KIND = "unknown account";

    /** Each suspect keeps a read in memory. */
    private static final int MOST_SUSPECTS = 10_000;

    private final Set<String> listed;
    private final Set<String> named = new LinkedHashSet<>();
    private final Set<String> opened = new LinkedHashSet<>();
    /** The first read with each account that is not listed or, without a list, not opened. */
    private final Map<String, Balances> present = new LinkedHashMap<>();
    /** For each account that nothing names, the first read with another balance than {@link #first}. */
    private final Map<String, Balances> changed = new LinkedHashMap<>();

    private @Nullable Balances first;
    private boolean anyMayBeNamed;

    KnownAccounts(List<String> listed) {
        this.listed = new LinkedHashSet<>(listed);
    }

    /** An operation names an account, whatever its outcome. */
    void name(String account) {
        named.add(account);
        changed.remove(account);
    }

    /** An open of an account has ended, whatever its outcome. */
    void open(String account) {
        name(account);
        opened.add(account);
        if (listed.isEmpty()) {
            present.remove(account);
        }
    }

    /** A transfer does not say which accounts it changes. */
    void nameAny() {
        anyMayBeNamed = true;
    }

    void read(Balances read) {
        Balances base = first == null ? read : first;
        first = base;
        for (String account : read.byAccount().keySet()) {
            if (!(listed.isEmpty() ? opened : listed).contains(account)) {
                suspect(present, account, read);
            }
            compare(account, base, read);
        }
        base.byAccount().keySet().forEach(account -> compare(account, base, read));
    }

    private void compare(String account, Balances base, Balances read) {
        if (!named.contains(account) && base.in(account).compareTo(read.in(account)) != 0) {
            suspect(changed, account, read);
        }
    }

    private static void suspect(Map<String, Balances> suspects, String account, Balances read) {
        if (suspects.size() < MOST_SUSPECTS) {
            suspects.putIfAbsent(account, read);
        }
    }

    /** @param opens whether the history opens its accounts */
    void report(boolean opens, Anomalies anomalies) {
        if (!listed.isEmpty() || opens) {
            String because = listed.isEmpty()
                    ? "No operation opened account %s."
                    : "Account %s is not among the accounts of the test.";
            present.forEach((account, read) ->
                    anomalies.add(KIND, because.formatted(account), read.read(), found(read, account)));
        } else if (first != null && !anyMayBeNamed && !named.isEmpty()) {
            Balances base = first;
            changed.forEach((account, read) -> {
                Operation before = base.read();
                String because = "Because %s, and no transfer names that account, every other read must find the same."
                        .formatted(Phrases.did(before, found(base, account)));
                anomalies.add(KIND, because, read.read(), found(read, account), before);
            });
        }
    }

    private static String found(Balances read, String account) {
        return read.byAccount().containsKey(account)
                ? "found %s in account %s".formatted(read.in(account), account)
                : "found no account " + account;
    }
}
