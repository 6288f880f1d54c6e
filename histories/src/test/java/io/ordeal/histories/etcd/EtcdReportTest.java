package io.ordeal.histories.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.check.Limits;
import io.ordeal.histories.format.MalformedFileException;
import io.ordeal.histories.format.TruncatedFileException;
import io.ordeal.histories.format.Truncation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms of reports, the sentences about violations, and what a report leaves open. */
class EtcdReportTest {

    private static final String PUT =
            "{'Type':'txn','Txn':{'OperationsOnSuccess':[{'Type':'put-operation','Put':%s}]}}";
    private static final String LIST = "{'Type':'range','Range':{'Start':'a','End':'z'}}";

    @TempDir
    private Path folder = Path.of("");

    private final StringBuilder requests = new StringBuilder();
    private int time;

    private void request(String input, String output) {
        time += 10;
        requests.append("{'ClientId':1,'Input':%s,'Call':%s,'Output':%s,'Return':%s}\n"
                .formatted(input, time, output, time + 5));
    }

    private void put(String key, String value, long revision) {
        request(
                PUT.formatted("{'Key':'%s','Value':{'Value':'%s'}}".formatted(key, value)),
                "{'Txn':{'Results':[{}]},'Revision':%s}".formatted(revision));
    }

    private Path write(String name, CharSequence json) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder.resolve("client-1")).resolve(name),
                json.toString().replace('\'', '"'));
    }

    private EtcdReport read() throws IOException {
        write(EtcdReport.REQUESTS, requests);
        return EtcdReport.read(folder, Truncation.REFUSED);
    }

    private Finding finding() throws IOException {
        return read().check(Limits.standard()).finding();
    }

    private String explanation() throws IOException {
        return String.join(
                " ", finding().evidence().proofs(Optional.empty()).getFirst().sentences());
    }

    @Test
    void missingKeyIsExplainedByItsPutAndTheList() throws IOException {
        put("b", "x", 2);
        request(LIST, "{'Range':{'KVs':[],'Count':0},'Revision':2}");
        assertThat(explanation())
                .containsSubsequence(
                        "The put of \"b\" = \"x\" (client-1/operations.json:1,",
                        "made revision 2",
                        "However, the list from \"a\" to \"z\" (client-1/operations.json:2,",
                        "lacks it.");
    }

    @Test
    void keyThatOutlivesItsLeaseIsExplainedByTheRevocation() throws IOException {
        request("{'Type':'leaseGrant','LeaseGrant':{'LeaseID':5}}", "{'Revision':1}");
        request(
                PUT.formatted("{'Key':'b','Value':{'Value':'x'},'LeaseID':5}"),
                "{'Txn':{'Results':[{}]},'Revision':2}");
        request("{'Type':'leaseRevoke','LeaseRevoke':{'LeaseID':5}}", "{'Revision':3}");
        request(LIST, "{'Range':{'KVs':[{'Key':'b','Value':{'Value':'x'},'ModRevision':2}],'Count':1},'Revision':3}");
        assertThat(explanation())
                .containsSubsequence(
                        "The revocation of lease 5", "deleted \"b\"", "However, the list", "still has \"b\"");
    }

    /** The hash is the 32-bit FNV-1a of twenty times the letter v. */
    @Test
    void longValueOfATransactionIsReadAsItsHash() throws IOException {
        put("b", "v".repeat(20), 2);
        request(
                LIST,
                "{'Range':{'KVs':[{'Key':'b','Value':{'Hash':3700064597},'ModRevision':2}],'Count':1},'Revision':2}");
        assertThat(finding()).isInstanceOf(Finding.Valid.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'Events':[A2,B3]}                                         | ""
            {'Events':[A2]},{'IsProgressNotify':true,'Revision':2}     | ""
            {'Events':[B3]}                                            | missed event
            {'Events':[A2]},{'IsProgressNotify':true,'Revision':3}     | missed event
            {'Events':[B3,A2]}                                         | event out of order
            {'Events':[A2,A2]}                                         | repeated event
            {'Events':[A2]},{'Events':[B2]}                            | revision split between responses
            {'Events':[A2,B2]}                                         | made-up event
            {'IsProgressNotify':true,'Revision':2},{'Events':[A2]}     | event after its progress notification
            {'Events':[A2,B3]},{'IsProgressNotify':true,'Revision':2}  | progress that goes back
            {'Events':[A2,B3,B4]}                                      | revision that no request made
            {'Events':[A1]}                                            | unwanted event
            """)
    void watchesKeepTheirGuarantees(String responses, String violation) throws IOException {
        put("A", "x", 2);
        put("B", "x", 3);
        String events = responses.replaceAll(
                "([AB])([1-4])", "{'Type':'put-operation','Key':'$1','Value':{'Value':'x'},'Revision':$2}");
        write(EtcdReport.WATCHES, "{'Request':{'Key':'','Revision':1,'WithPrefix':true},'Responses':[" + events + "]}");
        assertThat(finding().evidence().violation()).isEqualTo(violation);
    }

    @Test
    void storeThatWasNotEmptyIsNotAccused() throws IOException {
        put("b", "x", 41);
        assertThat(finding()).isInstanceOf(Finding.Unknown.class);
        assertThat(finding().words()).endsWith("the report begins at revision 40, so the store was not empty at first");
        put("c", "x", 40);
        assertThat(finding().words()).isEqualTo("revision that goes back");
    }

    @Test
    void partOfAReportIsNotAccusedOfWhatOtherClientsDid() throws IOException {
        put("b", "x", 2);
        put("b", "y", 4);
        assertThat(finding().words()).isEqualTo("revision that no request made");
        assertThat(EtcdReport.readPart(List.of(write(EtcdReport.REQUESTS, requests)), Truncation.REFUSED)
                        .check(Limits.standard())
                        .finding())
                .isInstanceOf(Finding.Unknown.class);
    }

    @Test
    void whatIsNotUnderstoodIsNamedAndAccusesNobody() throws IOException {
        put("b", "x", 2);
        request("{'Type':'range','Range':{'Start':'b','CountOnly':true}}", "{'Range':{'Count':1},'Revision':2}");
        request("{'Type':'hash'}", "{}");
        Files.createDirectory(folder.resolve("server-one"));
        assertThat(finding()).isInstanceOf(Finding.Unknown.class);
        assertThat(read().unjudged().text())
                .contains("\"Input.Range.CountOnly\"", "requests of the type \"hash\"", "the data folder of a server");
    }

    @Test
    void damagedFilesAreRefusedWithTheirPlace() {
        put("b", "x", 2);
        request(LIST, "{'Revision':'two'}");
        assertThatThrownBy(this::read)
                .isInstanceOf(MalformedFileException.class)
                .hasMessageEndingWith("operations.json:2: expected Output.Revision to be a whole number, not \"two\"");
        requests.setLength(requests.length() - 9);
        assertThatThrownBy(this::read).isInstanceOf(TruncatedFileException.class);
    }

    @Test
    void missingPreviousValueIsNamedAsNotJudged() throws IOException {
        put("a", "x", 2);
        put("a", "y", 3);
        write(EtcdReport.WATCHES, """
                {'Request':{'Key':'a','Revision':2,'WithPrevKV':true},'Responses':[{'Events':[
                {'Type':'put-operation','Key':'a','Value':{'Value':'x'},'Revision':2,'IsCreate':true},
                {'Type':'put-operation','Key':'a','Value':{'Value':'y'},'Revision':3,'IsCreate':false}]}]}
                """);
        assertThat(read().unjudged().text()).isEqualTo("not judged: that an event lacks its previous value");
    }
}
