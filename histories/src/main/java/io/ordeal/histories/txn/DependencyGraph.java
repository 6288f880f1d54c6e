package io.ordeal.histories.txn;

/**
 * Which transaction must precede which. The first nodes of the graph are the transactions, the next ones stand for epochs, which say in
 * linear size which transaction had ended before which began, and the last ones are those that the order of versions needs.
 */
final class DependencyGraph {

    private final TransactionTable transactions;
    private final VersionOrder order;
    private final boolean hasRealTime;

    private DependencyGraph(VersionOrder order, boolean hasRealTime) {
        this.hasRealTime = hasRealTime;
        this.transactions = order.versions().transactions();
        this.order = order;
    }

    /** Returns the first node that an order of versions can have. */
    static int firstFreeNode(TransactionTable transactions) {
        return transactions.count() + transactions.epochs();
    }

    /** @param hasRealTime whether the order of events tells which transaction had ended before one of another process began */
    static Graph of(VersionOrder order, boolean hasRealTime) {
        var dependencies = new DependencyGraph(order, hasRealTime);
        return Graph.of(firstFreeNode(dependencies.transactions) + order.nodes(), dependencies::edges);
    }

    private void edges(Graph.Sink sink) {
        for (int transaction = 0; transaction < transactions.count(); transaction++) {
            if (!transactions.failed(transaction)) {
                dataEdges(transaction, sink);
                timeEdges(transaction, sink);
            }
        }
        int epochs = transactions.count();
        for (int epoch = 0; epoch + 1 < transactions.epochs(); epoch++) {
            sink.edge(epochs + epoch, epochs + epoch + 1, Dependency.FREE);
        }
        order.chains(sink);
    }

    private void dataEdges(int transaction, Graph.Sink sink) {
        Versions versions = order.versions();
        for (int step = transactions.firstStep(transaction); step < transactions.endStep(transaction); step++) {
            int version = versions.steps()[step];
            if (version < 0) {
                int seen = transactions.isWrite(step) ? Versions.UNSEEN : Versions.lastElement(version);
                if (seen >= 0) {
                    readEdge(seen, transaction, sink);
                }
            } else if (transactions.isWrite(step)) {
                if (versions.writers()[version] == transaction) {
                    order.follow(transaction, transactions.key(step), version, Dependency.WW, sink);
                }
            } else {
                readEdge(version, transaction, sink);
                order.follow(transaction, transactions.key(step), version, Dependency.RW, sink);
            }
        }
    }

    private void readEdge(int version, int reader, Graph.Sink sink) {
        int writer = order.versions().writers()[version];
        if (writer >= 0 && writer != reader && !transactions.failed(writer)) {
            sink.edge(writer, reader, Dependency.WR);
        }
    }

    private void timeEdges(int transaction, Graph.Sink sink) {
        int epochs = transactions.count();
        if (transactions.previous()[transaction] != TransactionTable.NONE) {
            sink.edge(transactions.previous()[transaction], transaction, Dependency.PROCESS);
        }
        sink.edge(epochs + transactions.born()[transaction], transaction, Dependency.FREE);
        if (hasRealTime && transactions.done()[transaction] != TransactionTable.NEVER) {
            sink.edge(transaction, epochs + transactions.done()[transaction], Dependency.REALTIME);
        }
    }
}
