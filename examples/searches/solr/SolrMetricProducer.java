package org.apache.solr.metrics;

import java.io.IOException;

/** Replaces Solr's interface, which needs identity hash codes that differ. In a simulation they are all 1. Metrics are off. */
public interface SolrMetricProducer extends AutoCloseable {

    static String getUniqueMetricTag(Object owner, String parent) {
        return parent + "/" + owner.getClass().getName();
    }

    void initializeMetrics(SolrMetricsContext parent, String scope);

    SolrMetricsContext getSolrMetricsContext();

    @Override
    default void close() throws IOException {}
}
