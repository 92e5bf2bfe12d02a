package io.dbfs.raft.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.memory.BytesMachine;
import java.util.Random;

/**
 * Text registers: "append KEY TEXT" appends and returns the new value, "count KEY" increments and returns the number, "clear
 * PREFIX" removes, "fill KEY SEED" stores as many random bytes as the command has, "fail" throws. Written values depend on the state, the index and the time, so that any difference between
 * replicas shows.
 */
final class RegisterMachine {
    private static final int VALUE_LENGTH_MAX = 60;

    private RegisterMachine() {}

    static StateMachine create() {
        return new BytesMachine(RegisterMachine::decide);
    }

    private static ByteString decide(Transaction state, ByteString command) {
        String[] words = command.toStringUtf8().split(" ", 3);
        byte[] key = key(words.length > 1 ? words[1] : "");
        switch (words[0]) {
            case "append" -> state.put(key, append(state, key, words[2]));
            case "count" ->
                state.put(key, Long.toString(number(state, words[1]) + 1).getBytes(UTF_8));
            case "clear" -> state.deletePrefix(key);
            case "fill" -> {
                byte[] noise = new byte[command.size()];
                new Random(Long.parseLong(words[2].strip())).nextBytes(noise);
                state.put(key, noise);
                return ByteString.EMPTY;
            }
            default -> throw new IllegalStateException("planted bug");
        }
        return state.get(key).map(ByteString::copyFrom).orElse(ByteString.EMPTY);
    }

    static byte[] key(String name) {
        return ("r" + name).getBytes(UTF_8);
    }

    static long number(StateReader view, String name) {
        return view.get(key(name))
                .map(value -> Long.parseLong(new String(value, UTF_8)))
                .orElse(0L);
    }

    private static byte[] append(Transaction state, byte[] key, String text) {
        String old = state.get(key).map(value -> new String(value, UTF_8)).orElse("");
        String longer = old + text + "@" + state.at().index() + "/" + state.at().timeNanos() % 97 + ";";
        return longer.substring(Math.max(0, longer.length() - VALUE_LENGTH_MAX)).getBytes(UTF_8);
    }
}
