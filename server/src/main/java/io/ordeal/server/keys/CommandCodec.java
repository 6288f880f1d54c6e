package io.ordeal.server.keys;

import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.keys.Command.CompareAndDelete;
import io.ordeal.server.keys.Command.CompareAndSwap;
import io.ordeal.server.keys.Command.Create;
import io.ordeal.server.keys.Command.CreateInOrder;
import io.ordeal.server.keys.Command.Delete;
import io.ordeal.server.keys.Command.Expire;
import io.ordeal.server.keys.Command.Extent;
import io.ordeal.server.keys.Command.Refresh;
import io.ordeal.server.keys.Command.Set;
import io.ordeal.server.keys.Command.Update;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The encoding of commands in the log: version, kind, key, the fields of the kind, and a CRC-32C of all that. An optional
 * field has a byte before it that says whether it is present. Version 1 is for commands without a time; version 2 has the
 * time after the kind.
 */
public final class CommandCodec {

    private static final int WITHOUT_TIME = 1;
    private static final int WITH_TIME = 2;

    private static final int TYPICAL_BYTES = 512;

    private static final int SET = 1;
    private static final int CREATE = 2;
    private static final int CREATE_IN_ORDER = 3;
    private static final int UPDATE = 4;
    private static final int COMPARE_AND_SWAP = 5;
    private static final int DELETE = 6;
    private static final int COMPARE_AND_DELETE = 7;
    private static final int REFRESH = 8;
    private static final int EXPIRE = 9;

    /** Encoded as their positions. */
    private static final List<Extent> EXTENTS = List.of(Extent.FILE, Extent.EMPTY_DIRECTORY, Extent.SUBTREE);

    /** Actions of a refresh, encoded as their positions. */
    private static final List<Action> ACTIONS = List.of(Action.SET, Action.UPDATE, Action.COMPARE_AND_SWAP);

    private CommandCodec() {}

    public static byte[] encode(Command command) {
        var out = new Encoder(TYPICAL_BYTES);
        switch (command) {
            case Set(Key key, var value, long expires) -> optional(key(head(out, SET, expires), key), value);
            case Create(Key key, var value, long expires) -> optional(key(head(out, CREATE, expires), key), value);
            case CreateInOrder(Key key, var value, long expires) ->
                optional(key(head(out, CREATE_IN_ORDER, expires), key), value);
            case Update(Key key, Text value, long expires) -> value.writeTo(key(head(out, UPDATE, expires), key));
            case CompareAndSwap(Key key, Condition condition, Text value, long expires) ->
                value.writeTo(condition(key(head(out, COMPARE_AND_SWAP, expires), key), condition));
            case Delete(Key key, Extent extent) ->
                key(head(out, DELETE, KeyNode.NEVER), key).int8(EXTENTS.indexOf(extent));
            case CompareAndDelete(Key key, Condition condition) ->
                condition(key(head(out, COMPARE_AND_DELETE, KeyNode.NEVER), key), condition);
            case Refresh(Key key, Action action, var condition, long expires) -> {
                key(head(out, REFRESH, expires), key).int8(ACTIONS.indexOf(action));
                condition.ifPresent(present -> condition(out, present));
            }
            case Expire(long now) -> head(out, EXPIRE, now);
        }
        return out.toCheckedBytes();
    }

    private static Encoder head(Encoder out, int kind, long time) {
        return time == KeyNode.NEVER
                ? out.int8(WITHOUT_TIME).int8(kind)
                : out.int8(WITH_TIME).int8(kind).int64(time);
    }

    private static Encoder key(Encoder out, Key key) {
        return key.path().writeTo(out);
    }

    private static Encoder optional(Encoder out, Optional<Text> text) {
        out.bool(text.isPresent());
        text.ifPresent(present -> present.writeTo(out));
        return out;
    }

    private static Encoder condition(Encoder out, Condition condition) {
        optional(out, condition.value()).bool(condition.index().isPresent());
        condition.index().ifPresent(out::int64);
        return out;
    }

    /** @throws FormatException if {@code bytes} are not an undamaged result of {@link #encode} */
    public static Command decode(byte[] bytes) throws FormatException {
        var in = Decoder.checked(bytes);
        int version = in.int8();
        if (version != WITHOUT_TIME && version != WITH_TIME) {
            throw new FormatException(
                    "command of version " + version + ", expected " + WITHOUT_TIME + " or " + WITH_TIME);
        }
        try {
            Command command = command(in, version == WITH_TIME);
            in.end();
            return command;
        } catch (IllegalArgumentException e) {
            throw new FormatException("invalid command: " + e.getMessage());
        }
    }

    private static Command command(Decoder in, boolean timed) throws FormatException {
        int kind = in.int8();
        if (timed ? kind == DELETE || kind == COMPARE_AND_DELETE : kind == REFRESH || kind == EXPIRE) {
            throw new FormatException("command of kind " + kind + (timed ? " with" : " without") + " a time");
        }
        long time = timed ? in.int64() : KeyNode.NEVER;
        if (timed && time == KeyNode.NEVER) {
            throw new FormatException("command with an invalid time");
        }
        if (kind == EXPIRE) {
            return new Expire(time);
        }
        var key = new Key(Text.readFrom(in));
        return switch (kind) {
            case SET -> new Set(key, optional(in), time);
            case CREATE -> new Create(key, optional(in), time);
            case CREATE_IN_ORDER -> new CreateInOrder(key, optional(in), time);
            case UPDATE -> new Update(key, Text.readFrom(in), time);
            case COMPARE_AND_SWAP -> new CompareAndSwap(key, condition(in), Text.readFrom(in), time);
            case REFRESH -> {
                Action action = item(ACTIONS, in);
                boolean compares = action == Action.COMPARE_AND_SWAP;
                yield new Refresh(key, action, compares ? Optional.of(condition(in)) : Optional.empty(), time);
            }
            case DELETE -> new Delete(key, item(EXTENTS, in));
            case COMPARE_AND_DELETE -> new CompareAndDelete(key, condition(in));
            default -> throw new FormatException("command of unknown kind " + kind);
        };
    }

    private static Optional<Text> optional(Decoder in) throws FormatException {
        return in.bool() ? Optional.of(Text.readFrom(in)) : Optional.empty();
    }

    private static Condition condition(Decoder in) throws FormatException {
        return new Condition(optional(in), in.bool() ? OptionalLong.of(in.int64()) : OptionalLong.empty());
    }

    private static <T> T item(List<T> items, Decoder in) throws FormatException {
        int number = in.int8();
        if (number >= items.size()) {
            throw new FormatException("command with number " + number + ", expected one of " + items);
        }
        return items.get(number);
    }
}
