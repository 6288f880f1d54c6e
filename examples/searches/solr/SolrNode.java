package searches;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import javax.servlet.DispatcherType;
import org.apache.solr.client.solrj.SolrClient;
import org.apache.solr.client.solrj.SolrQuery;
import org.apache.solr.client.solrj.impl.Http2SolrClient;
import org.apache.solr.common.SolrDocument;
import org.apache.solr.common.SolrException;
import org.apache.solr.common.SolrInputDocument;
import org.apache.solr.core.CoreContainer;
import org.apache.solr.servlet.CoreContainerProvider;
import org.apache.solr.servlet.SolrDispatchFilter;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.servlet.FilterHolder;
import org.eclipse.jetty.servlet.ServletContextHandler;

/** Solr in Jetty, as in its distribution, and a client that talks to this node. */
public final class SolrNode {

    private final SolrClient client = new Http2SolrClient.Builder("http://localhost:8983/solr").build();
    private final CoreContainer cores;
    private final Path home;

    private SolrNode(CoreContainer cores, Path home) {
        this.cores = cores;
        this.home = home;
    }

    public static void main(String[] args) throws Exception {
        HttpFront.exitOnFailure();
        Server server = new Server();
        HttpConfiguration http = new HttpConfiguration();
        ServerConnector connector =
                new ServerConnector(server, new HttpConnectionFactory(http), new HTTP2CServerConnectionFactory(http));
        connector.setPort(8983);
        server.addConnector(connector);
        ServletContextHandler context = new ServletContextHandler(server, "/solr");
        context.addEventListener(new CoreContainerProvider());
        FilterHolder filter = context.addFilter(SolrDispatchFilter.class, "/*", EnumSet.of(DispatcherType.REQUEST));
        server.setStopAtShutdown(true);
        server.start();
        CoreContainer cores = ((SolrDispatchFilter) filter.getFilter()).getCores();
        cores.waitForLoadingCoresToFinish(60_000);
        // Solr goes on without a replica that it cannot load. For Ordeal, that is a node that does not start.
        if (!cores.getCoreInitFailures().isEmpty()) {
            throw cores.getCoreInitFailures().values().iterator().next().exception;
        }
        HttpFront.serve(args[0], new SolrNode(cores, Path.of(args[1]))::performOrBackOff);
    }

    /** Solr logs a long stack trace for each failed request, which would make a search slow. */
    private String performOrBackOff(String operation, List<String> arguments) throws Exception {
        try {
            return perform(operation, arguments);
        } catch (SolrException e) {
            Thread.sleep(500);
            throw e;
        }
    }

    private String perform(String operation, List<String> arguments) throws Exception {
        switch (operation) {
            case "configure" -> cores.getZkController().getZkClient().upConfig(home.resolve("conf"), "data");
            case "add" -> {
                String id = String.join("-", arguments);
                client.add(
                        "data", new SolrInputDocument("id", id, "set", arguments.get(0), "number", arguments.get(1)));
            }
            case "read" -> {
                SolrQuery query = new SolrQuery("{!term f=set}" + arguments.get(0));
                return client.query("data", query.setFields("number").setRows(100_000)).getResults().stream()
                        .map(document -> document.get("number"))
                        .toList()
                        .toString();
            }
            case "generate" -> {
                return generate();
            }
            default -> {
                return Boolean.toString(cores.getCoreDescriptors().stream()
                        .anyMatch(core -> core.getCloudDescriptor().isLeader()));
            }
        }
        return "";
    }

    /** The version -1 means that the document must not exist. */
    private String generate() throws Exception {
        SolrDocument last = client.getById("data", "last");
        String next = Long.toString(last == null ? 1 : (Long) last.get("number") + 1);
        String version = last == null ? "-1" : last.get("_version_").toString();
        try {
            client.add("data", new SolrInputDocument("id", "last", "number", next, "_version_", version));
        } catch (SolrException e) {
            throw e.code() == 409 ? new HttpFront.Refusal(409, "version conflict") : e;
        }
        return next;
    }
}
