package io.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code check} on files with one entry for each operation. The tables leave out the client and the times. */
class CheckLayoutsTest {

    @TempDir
    private Path folder;

    private String check(String text, int code, String... options) throws IOException {
        var arguments = new ArrayList<>(
                List.of("check", Files.writeString(folder.resolve("h"), text).toString()));
        arguments.addAll(List.of(options));
        CommandResult result = CommandResult.ordeal(arguments);
        assertThat(result.code()).as("%s", result).isEqualTo(code);
        return result.out() + result.err();
    }

    /** Returns operations one after another. Those of a map have the key x, unless they name one. */
    private static String entries(String operations) {
        var text = new StringBuilder();
        int time = 0;
        for (String operation : operations.split("; ", -1)) {
            String key = operation.matches("(?i)(put|get|set|del|cas)(?!.*:key).*") ? ":key :x" : "";
            text.append("{:client 1 :start %s :end %s %s :op :%s}\n".formatted(time + 1, time + 2, key, operation));
            time += 2;
        }
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | put :args {:value 1}; put :args {:value 2}; get :response {:value 1}
            0 | put :value 1 :result :ok; get :value 1 :result :ok
            0 | put :value 1 :result :ok; put :value 2 :result :unknown; get :value 1
            0 | put :value 1; put :value 2 :error_message :late; get :value 1
            0 | put :Input {:Val 1} :Output {:Val 0 :Found false}; get :Input {:Val 0} :Output {:Val 1 :Found true}
            0 | put :value "a"; delete :value ""; get :value ""
            0 | put :value 1; cas :expected 1 :value 2 :applied true; get :value 2
            1 | SET :value 1; DEL; GET :value 1
            1 | add :arg 3 :result true; contains :arg 3 :result false
            0 | push :arg 4 :result true; push :arg 6 :result false; pop :result 4
            1 | put :value 1 :run 7; put :value 2 :run 7; get :value 1 :run 7
            1 | put :value 1 :op_id 7; put :value 2 :op_id 8; get :value 1 :op_id 9
            1 | put :value 1; put :value 2; put :key :y :value 3 :odd true; get :value 1
            1 | put :value 1; get :value 7
            1 | put :value 1; put :value 2; delete :key :y :prefix true; get :value 1
            1 | put :value 1; get :value nil; delete :key :y :prefix true
            0 | put :value 1; put :value 2 :msg "i/o timeout"; get :value 2
            3 | put :value 1; get :error "i/o timeout"; get :timeout true
            0 | get :error "NoNode"; put :value 1; get :value 1
            0 | put :value 1 :result true; delete :result true
            1 | push :value 1; pop :value 1; pop :value 1
            0 | put :value 1 :attempt 2; get :value 1 :attempt 1
            1 | put :value 1 :error "-"; put :value 2 :error "-"; get :value 1 :error "-"
            0 | put :value 1 :status :ok; put :value 2 :status :aborted; get :value 1 :status :ok
            0 | put :value 1 :status :ok; put :value 2 :status :fail :error :timeout; get :value 2 :status :ok
            0 | put :value 1 :ok true; put :value 2 :ok false; get :value 2 :ok true
            3 | put :value 1 :ok true; get :ok false :error :timeout; get :key :y :ok false
            0 | push :value 1; push :value 2; pop :value 2
            1 | put :value 1 :status 200; delete :status 404
            1 | put :value 1; delete :found false; get :found false
            0 | put :value 1; delete :found true; delete :found false; get :found false
            0 | put :value 1 :found false; delete :found false; get :found false
            1 | put :value 1 :revision 1; put :value 2 :revision 2; get :value 1 :revision 2
            1 | put :value 1 :rev 4; put :value 2 :rev 5; put :value 3 :rev 6; get :value 2 :rev 5
            1 | put :value 1 :leader :n1; put :value 2 :leader :n1; get :value 1 :leader :n3
            0 | put :value 1 :retries 0; put :value 2 :retries 1; get :value 2 :retries 0
            1 | put :value 1 :at :n1; get :value 1 :at :n1; get :value nil :at :n2; put :value 2 :at :n2
            1 | put :value 1 :level :info; put :value 2 :level :info; get :value 1 :level :info
            0 | write :value 1 :leader :n1; write :value 2 :leader :n1; read :value 2 :leader :n3
            1 | put :value 1 :retries 0; put :value 2 :retries 0; get :value 1 :retries 0; get :value 2 :retries 1
            1 | put :value 1 :method :PUT; put :value 2 :method :PUT; get :value 1 :method :GET
            1 | write :value 1 :trace :a1; write :value 2 :trace :b7; read :value nil :trace :c4
            1 | put :value 1 :part :load; put :value 2 :part :load; put :key :y :value 3 :part :run; get :value 1 :part :run
            1 | put :value 1 :id 0; put :value 2 :id 1; get :value nil :id 2
            1 | put :value 1 :user :ann; put :value 2 :user :bo; get :value 1 :user :cy
            0 | put :value 1 :version 1; put :value 2 :version 2; get :value 2 :version 2
            0 | put :value 1 :version 0; put :value 2 :version 0; get :value 2 :version 0
            """)
    void usualLayoutNeedsNoOption(int code, String operations) throws IOException {
        assertThat(check(entries(operations), code)).contains("read as --layout 'client=client ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | put :sent 1; put :sent 2; get :got 1
            0 | put :sent 1; get :value 1
            0 | put :value 1; put :value 2 :odd :timeout; get :value 1
            0 | put :value 1 :how :ok; put :value 2 :how :late; get :value 1 :how :ok
            1 | put :value 1 :status :fine; put :value 2 :status :fine; get :value 1 :status :fine
            0 | put :value 1 :completed true; put :value 2 :completed false; get :value 1 :completed true
            0 | put :value 1; delete; get :value -1
            1 | put :value 1 :output {:ok false}; get :output {:ok true :value 1}; get :output {:ok false}
            1 | write :value 1 :at :a; write :value 2 :at :b; read :value 2 :at :a
            0 | put :value 1 :ok true; put :value 2; get :value 1 :ok true
            1 | put :value 1 :status :ok; put :value 2 :status :aborted; get :value 2 :status :ok
            1 | put :value 1; put :value 2 :error :rejected; get :value 2
            1 | put :value 1; put :value 2 :failed true; get :value 2
            1 | put :value 1; put :value 2 :msg "connection refused"; get :value 2
            1 | put :value 1 :status 200; put :value 2 :status 404; get :value 2 :status 200
            1 | put :value 1 :ok true; cas :old 1 :value 2 :ok false; get :value 2 :ok true
            1 | put :value 1; get :error "key x does not exist"
            1 | put :value 1 :ok true; get :ok false
            1 | put :value 1; delete :value false
            0 | put :value 1; delete :value -1; get :value -1
            1 | put :value 1 :acks 3; put :value 2 :acks 0; get :value 2 :acks 3
            1 | put :value 1 :kept true; put :value 2 :kept false; get :value 2 :kept true
            1 | put :value 1 :lost false; put :value 2 :lost true; get :value 2 :lost false
            1 | put :value 1; delete :result true; delete :result true
            1 | put :value 1 :version 0; put :value 2 :version 0; get :value 2 :version 2
            1 | put :value 1; put :value 2; put :value 3 :if 1; get :value 3
            """)
    void guessGivesNoVerdictAndItsAdviceDoes(int code, String operations) throws IOException {
        String advice = advice(check(entries(operations), 2))
                .replace("?=fine", "success=fine")
                .replace("?=\"connection", "failure=\"connection")
                .replace("?=0", "failure=0")
                .replace("?=late", "unknown=late")
                .replace("missing=?", "");
        assertThat(check(entries(operations), code, "--layout", advice)).doesNotContain("--layout");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            that found nothing     | put :value 1; get :error 20
            that found nothing     | push :value 1 :ok true; pop :ok false
            remove other keys      | put :value 1; delete :key :y :prefix true; get :value nil
            remove other keys      | put :value 1; put :key :xy :value 2; delete :end_key :z; get :key :xy :value nil
            add --model stack      | push :value 1; push :value 2; pop :value 1
            --model fifo-queue     | push :queue :q :value 1; push :queue :q :value 2; pop :queue :q :value 2
            key=key,tenant         | put :value 1; put :value 2 :tenant :y; get :value 1; get :value 2 :tenant :y
            outcome=delete:result  | put :value 1 :result true; delete :result false; get :value 1
            outcome=state          | put :value 1 :state "000"; put :value 2 :state "40001"; get :value 1 :state "000"
            ?=late                 | put :value 1 :how :ok; put :value 2 :how :late; get :value 2 :how :ok
            unknown=202            | put :value 1 :status 201; put :value 2 :status 202; get :value 1 :status 200
            key=at                 | write :value 1 :at :a; write :value 2 :at :b; read :value 1 :at :a
            key=index              | write :value 1 :index 1; write :value 2 :index 2; read :value 1 :index 1
            key=node               | write :value 1 :node "/a"; write :value 2 :node "/b"; read :value 2 :node "/a"
            applied=cas:result         | put :value 5; cas :old 4 :value 6 :result 0; get :result 5
            key=key,bucket         | put :value 1 :bucket :a; put :value 2 :bucket :b; get :value 1 :bucket :a
            key=shard              | write :value 1 :shard 0; write :value 2 :shard 1; read :value 1 :shard 0
            result=value,?         | put :value 1; get :value {:data 1}
            argument=input,?       | put :input {:v 1}; get :output 1
            argument=input,?       | put :input {:v 1}; get :output {:got 1}
            success=ok ?=a         | put :value 1 :status :ok; put :value 2 :status :a; get :value 1 :status :b
            result=?               | add :key 1 :ok true; contains :key 1 :ok false
            missing=7              | put :value 1; delete; get :value 7
            """)
    void openQuestionIsNamed(String message, String operations) throws IOException {
        assertThat(check(entries(operations), 2)).contains(message);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "1, 1"})
    void keyFieldThatNeverRepeatsIsOnlyAnAlternative(int read, int code) throws IOException {
        String layout = "client=client operation=op key=key,id argument=value result=value start=start end=end";
        String operations = "put :value 1 :id 1; get :value 1 :id 2; put :value 2 :id 3; get :id 4 :value " + read;
        check(entries(operations), code, "--layout", layout);
    }

    @Test
    void orderOfAClientWithEqualTimesIsForTheUserToState() throws IOException {
        String text = entries("write :value 1") + """
                {:client 1 :op :write :value 2 :start 5 :end 5}
                {:client %s :op :read :value %s :start 5 :end 5}
                """;
        check(text.formatted(1, 2), 0);
        check(text.formatted(2, 1), 0);
        check(text.formatted(1, 1), 1, "--layout", advice(check(text.formatted(1, 1), 2)));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void eventsMayHaveTheirKeyInAnotherField(int read, int code) throws IOException {
        String events = """
                {:process 0 :type :invoke :f :write :value 1 :path :a} {:process 0 :type :ok :f :write :value 1}
                {:process :nemesis :type :info :f :start}
                {:process 0 :type :invoke :f :write :value 2 :path :b} {:process 0 :type :ok :f :write :value 2}
                {:process 0 :type :invoke :f :read :path :a} {:process 0 :type :ok :f :read :value %s}
                """.formatted(read);
        check(events, code, "--layout", advice(check(events, 2)));
        check(events.replace(":path", ":host"), 1 - code);
    }

    @Test
    void entryWithoutAnEndMayBeAnInvocation() throws IOException {
        String text = "{:client 1 :op :write :value 1 :start 1 :end nil}\n"
                + entries("write :value 1; write :value 2; read :value 1");
        assertThat(check(text, 2)).contains("invocation=?");
    }

    @Test
    void unknownOperationIsToBeRenamed() throws IOException {
        String text = entries("store :value 1; read :value 1");
        assertThat(check(text, 254)).contains(" names=store:?");
        assertThat(check(text, 254, "--layout", "operation=op start=start end=end"))
                .contains(" names=store:?");
    }

    @Test
    void timeThatCannotBeReadIsNamed() throws IOException {
        assertThat(check("client,op,value,start,end\n1,write,1,900us,1.2ms\n", 254))
                .contains("expected the start to be a time, not \"900us\"; write a number")
                .doesNotContain("replace each ?");
    }

    @Test
    void zeroTimeOfGoIsNoEnd() throws IOException {
        check("""
                client,op,value,start,end
                1,write,1,2026-03-01T12:00:01Z,2026-03-01T12:00:02Z
                2,write,2,2026-03-01T12:00:03Z,0001-01-01T00:00:00Z
                1,read,1,2026-03-01T12:00:05Z,2026-03-01T12:00:06Z
                1,read,2,2026-03-01T12:00:07Z,2026-03-01T12:00:08Z
                """, 0);
    }

    @Test
    void statedLayoutAloneSaysWhatAColumnIs() throws IOException {
        String text = "op,found,how,start,end\nwrite,y,1,1,2\nwrite,t,1,3,4\nread,y,1,5,6\n";
        check(
                text,
                1,
                "--layout",
                "operation=op argument=found result=found outcome=how start=start end=end success=true");
    }

    private static String advice(String output) {
        Matcher advice = Pattern.compile("(?:add|out:) --layout '([^']*)'").matcher(output);
        assertThat(advice.find()).as(output).isTrue();
        return advice.group(1);
    }

    @Test
    void timesNeedOneUnit() throws IOException {
        assertThat(check("{:client 1 :op :write :value 1 :start_ms 1 :end_us 1050}", 254))
                .contains("different units");
    }

    @Test
    void readThatEndsAtTheLargestIntegerHasNoAnswer() throws IOException {
        String text = entries("write :value 1; read :value 1") + "{:client 2 :op :read :value nil :start 9 :end %s}";
        check(text.formatted(Long.MAX_VALUE), 0);
        check(
                text.formatted(Integer.MAX_VALUE),
                0,
                "--layout",
                "operation=op argument=value result=value start=start end=end");
        check(text.formatted(10), 1);
    }

    @Test
    void eventsWithResultsInAnotherFieldAreNotValid() throws IOException {
        check("""
                {:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
                {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :result 2}
                """, 2);
    }

    @Test
    void absenceOfAFieldMayMarkATimeout() throws IOException {
        check(entries("put :value 1 :revision 5; put :value 2; get :value 1 :revision 5"), 2);
    }

    @Test
    void statedLayoutHasTheSameDoubtsUntilTheFieldIsIgnored() throws IOException {
        String text = entries("write :value 1 :ok true; write :value 2 :ok false; read :value 1 :ok true");
        String layout = "operation=op argument=value result=value start=start end=end";
        assertThat(check(text, 2, "--layout", layout)).contains("outcome=ok", "ignore=ok");
        assertThat(check(text, 1, "--layout", layout + " ignore=ok")).contains("the field \"ok\"");
        check(text, 1, "--layout", "ignore=ok");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | put :value 1 :v 0; put :value 2 :v 1; get :value 2 :v 2
            1 | put :value 1 :v 0; put :value 2 :v 0
            1 | put :value 1 :v 0; get :value 1 :v 2
            0 | put :value 1 :v 0; put :value 2 :v 0 :err :ErrVersion; get :value 1 :v 1
            1 | put :value 1 :v 0; put :value 2 :v 1 :err :ErrVersion
            0 | get :err :ErrNoKey; put :value 1 :v 3 :err :ErrNoKey; put :value 1 :v 0 :err :ErrMaybe; get :value 1
            0 | put :value 1 :v 0; delete; put :value 2 :v 0; put :value 3; get :value 3 :v 9
            0 | get :v 0 :err :ErrNoKey; put :value 1 :v 0; get :v 0 :err :ErrMaybe; get :value 1 :v 1
            2 | put :value 1 :v 4; get :value 1 :v 5
            """)
    void putMayNameAVersion(int code, String operations) throws IOException {
        check(
                entries(operations),
                code,
                "--layout",
                "operation=op key=key argument=value result=value version=v error=err start=start end=end refused=errversion not-found=errnokey");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | a,b     | put :a 1 :value 1; put :a 1 :value 2; get :b 1 :value 1
            1 | a,b     | put :a 1 :b 7 :value 1; put :a 1 :b 8 :value 2; get :b 1 :value 1
            1 | a,b     | put :a "k" :b "" :value 1; put :a "k" :b "" :value 2; get :a "" :b "k" :value 1
            1 | put:a,b | put :a 1 :b :p :value 1; put :a 1 :b :q :value 2; get :b 1 :value 1
            0 | a,b     | put :a 1 :b 7 :value 1; put :a 1 :b 8 :value 2; get :a 1 :b 7 :value 1
            1 | a,k     | put :a 1 :k 7 :value 1; put :a 1 :k 8 :value 2; get :k 1 :value 1
            0 | a,b,c   | put :a 1 :c 7 :value 1; put :a 1 :c 8 :value 2; get :b 1 :c 7 :value 1
            2 | a,k     | put :a 1 :k 7 :value 1; put :a 1 :k 8 :value 2; get :a 1 :k 7 :value 1; get :k 7
            """)
    void fieldsOfAKeyAreAlternativesWhereEntriesNeedThem(int code, String key, String operations) throws IOException {
        String layout = "operation=op argument=value result=value start=start end=end key=" + key;
        check(entries(operations), code, "--layout", layout);
    }

    @ParameterizedTest
    @CsvSource({":key :k :value %s", ":value [:k %s]"})
    void trueOfADeleteMayOnlySayThatItIsDone(String fields) throws IOException {
        String operation = "{:process 0 :type :invoke :f :%1$s %2$s} {:process 0 :type :ok :f :%1$s %3$s}\n";
        String put = operation.formatted("put", fields.formatted(1), fields.formatted(1));
        String delete = operation.formatted("delete", fields.formatted("nil"), fields.formatted(true));
        String get = operation.formatted("get", fields.formatted("nil"), fields.formatted(1));
        String text = put + get + delete + delete;
        String output = check(text, 2);
        check(text, 0, "--layout", advice(output));
        check(text, 1, "--layout", advice(output.substring(output.indexOf("the key was there"))));
        check(text + get, 1);
        check(text + delete.replace("true", "false"), 1);
    }

    @Test
    void longValueIsNoListOfEntries() throws IOException {
        check(entries("write :value [%s]".formatted("{:a 1 :b 2 :c 3} ".repeat(5000))), 0);
    }

    @Test
    void endMayBeADuration() throws IOException {
        String text = "client,op,value,start_us,duration_ms\n1,write,1,1,1\n2,write,2,2000,%s\n3,read,1,3500,1\n";
        check(text.formatted(1), 1);
        check(text.formatted(2), 0);
        assertThat(check(text.formatted(1).replace("start_us", "start"), 254))
                .contains("the unit of the start", "unit=?");
        String dates =
                "op,value,start,took\nwrite,1,2026-03-01T12:00:01Z,5\nwrite,2,2026-03-01T12:00:02Z,9\nread,1,2026-03-01T12:00:03Z,1\n";
        String layout = "operation=op argument=value result=value start=start duration=took";
        check(dates, 254, "--layout", layout);
        check(dates, 1, "--layout", layout + " unit=ms");
        check(dates, 0, "--layout", layout + " unit=s");
        check(dates.replaceAll("2026\\S*?:0(\\d)Z", "$1.5"), 1, "--layout", layout + " unit=s,ms");
    }

    @Test
    void refusalDraftsWhatTheValuesSuggest() throws IOException {
        assertThat(check("who,verb,v,t0,t1\n7,write,61,10,12\n7,write,32,20,22\n7,read,61,30,32\n", 254))
                .contains("client=? operation=verb key=? argument=? result=? outcome=? start=t0 end=t1", "who (7)");
        assertThat(check("""
                {:client 1 :step :call :op :write :value 1 :time 1} {:client 1 :step :back :time 2 :how :ok}
                {:client 1 :step :call :op :write :value 2 :time 3} {:client 1 :step :back :time 4 :how :fail}
                """, 254))
                .contains("outcome=step,how start=time end=time invocation=call success=back,ok", "?=fail");
    }

    @Test
    void operationsOfEventsMayBeRenamed() throws IOException {
        String text = HistoryForm.EDN.text(
                SampleHistory.entries(List.of("0 store 1 -> 1", "0 store 2 -> 2", "0 load nil -> 1")));
        assertThat(check(text, 254)).contains("names=store:?,load:?");
        assertThat(check(text, 2, "--checker=total-queue")).contains("names=store:?,load:?");
        check(text, 1, "--layout=names=store:write,load:read");
    }

    @ParameterizedTest
    @CsvSource({"delete [:k nil] -> [:k nil], 0", "put [:k 2] -> [:k 2], 1"})
    void emptyTextThatNothingWritesIsNil(String change, int code) throws IOException {
        List<String> operations = List.of("0 put [:k 1] -> [:k 1]", "0 " + change, "0 get [:k nil] -> [:k \"\"]");
        check(HistoryForm.JSON.text(SampleHistory.entries(operations)), code);
    }

    @Test
    void hintForTransactionsLooksBeyondTheFirstOne() throws IOException {
        List<String> operations =
                List.of("0 txn [[:r 1 nil]] -> [[:r 1 nil]]", "0 txn [[:append 1 6]] -> [[:append 1 6]]");
        assertThat(check(HistoryForm.EDN.text(SampleHistory.entries(operations)), 254))
                .contains("use --checker list-append");
    }

    /** The object is longer than the beginning by which a format is detected, and events are passed on before its end. */
    @ParameterizedTest
    @CsvSource({"1, 0", "5900, 0", "-1, 1"})
    void longObjectIsReadAsAStream(int late, int code) throws IOException {
        var text = new StringBuilder("{\"test\":{\"nodes\":[1,2],\"ops\":[");
        String entry = "{\"client\":%s,\"op\":\"%s\",\"value\":%s,\"start\":%s,\"end\":%s}";
        for (int i = 1; i <= 6000; i++) {
            text.append(entry.formatted(1, "write", i, 10 * i, 10 * i + 2)).append(',');
        }
        int after = Math.abs(late) * 10;
        text.append(entry.formatted(2, "read", late < 0 ? 2 : late, after + 4, after + 6))
                .append("]},\"seed\":4}");
        assertThat(check(text.toString(), code)).contains("6,001 operations", "entries=test.ops", "\"seed\"");
    }

    @Test
    void readWithAnUnreadFieldDoesNotShowHowNilIsWritten() throws IOException {
        check(entries("put :value 1; put :value 2; delete; get :value -1; get :value -1; get :odd true"), 2);
    }

    @Test
    void entriesMayBeInAnObject() throws IOException {
        String stale = entries("write :value 1; write :value 2; read :value 1");
        assertThat(check("{:seed 4 :log {:calls [%s]}}".formatted(stale), 1))
                .contains("entries=log.calls", "the field \"seed\"");
        check("{:done [%1$s] :open [%1$s]}".formatted(stale), 254);
    }

    @Test
    void layoutMayBeInAFileAndPairEntries() throws IOException {
        Path layout = Files.writeString(folder.resolve("layout"), """
                client=id operation=value.0 argument=value.1 result=value  # Porcupine's events
                outcome=kind invocation=call success=return
                names=0:read, 1:write
                """);
        String events = """
                {"id":1,"kind":"call","value":[1,5]}
                {"id":2,"kind":"call","value":[1,6]}
                {"id":1,"kind":"return"}
                {"id":3,"kind":"call","value":[0]}
                {"id":3,"kind":"return","value":%s}
                """;
        assertThat(check(events.formatted(6), 254)).contains("--layout 'client=? ");
        check(events.formatted(6), 0, "--layout", layout.toString());
        check(events.formatted("null"), 1, "--layout", layout.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            254 | operation=op                                           | needs start and end
            254 | operation=op start=start end=?                         | replace the ? in end
            254 | operation=op start=start end=end ?=how                 | replace the ? before a word
            254 | operation=op begin=start                               | unknown part begin
            254 | operation=op start=start end=end success=a unknown=a   | a is listed twice
            254 | operation=op start=start end=end key=kye               | expected the key in "kye"
            254 | operation=op start=start end=end outcome=how success=a | does not list the outcome b
            2   | operation=op start=start end=end argument=valeu        | no entry has the field of the argument
            """)
    void mistakeInALayoutIsNamed(int code, String layout, String message) throws IOException {
        assertThat(check(entries("write :value 1 :how :a; read :value 1 :how :b"), code, "--layout", layout))
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 0      | [[:r 1 5] [:r 2 0]]
            0 | {1 0}  | [[:r 1 5] [:r 2 nil]]
            1 | 0      | [[:r 1 0]]
            2 | 0      | [[:r 2 nil]]
            2 | 0      | [[:w 1 0]]
            """)
    void registersOfTransactionsHaveAnInitialValue(int code, String initial, String steps) throws IOException {
        List<String> operations = List.of(
                "0 txn [[:r 1 nil] [:w 1 5]] -> [[:r 1 0] [:w 1 5]]",
                "1 txn %s -> %s".formatted(steps.replaceAll("(:r \\d) \\d", "$1 nil"), steps));
        check(
                HistoryForm.EDN.text(SampleHistory.entries(operations)),
                code,
                "--checker=rw-register",
                "--initial",
                initial);
    }

    @Test
    void eventsWithoutValuesAreNotValid() throws IOException {
        String events = "{:process 0 :type :invoke :f :write :sent 1} {:process 0 :type :ok :f :write}";
        assertThat(check(events, 2)).contains("--layout 'client=process ");
    }

    @Test
    void putMayAnswerOk() throws IOException {
        List<String> operations = List.of("0 put [:k 1] -> [:k \"OK\"]", "0 get [:k nil] -> [:k 1]");
        assertThat(check(HistoryForm.EDN.text(SampleHistory.entries(operations)), 0))
                .contains("using --model kv");
    }
}
