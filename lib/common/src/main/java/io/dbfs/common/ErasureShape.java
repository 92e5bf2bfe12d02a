package io.dbfs.common;

import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.Stripe;
import io.dbfs.proto.StripeOrBuilder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbers of data and parity shards of a stripe. Any {@code data} of its shards restore the chunk. */
public record ErasureShape(int data, int parity) {
    public static final int DATA_MAX = 12;
    public static final int PARITY_MAX = 4;
    public static final String EXPECTED =
            "2 to " + DATA_MAX + " data shards and 1 to " + PARITY_MAX + " parity shards, such as 4+2";
    /** Shards consist of whole blocks of this size. */
    public static final int BLOCK_BYTES = 64 << 10;

    private static final Pattern TEXT = Pattern.compile("(\\d{1,2})\\+(\\d)");

    /** Fails with EINVAL if a number is out of range. */
    public ErasureShape {
        if (!isValid(data, parity)) {
            throw new FsException(Errno.EINVAL, "erasure: " + data + "+" + parity + " (expected: " + EXPECTED + ")");
        }
    }

    public static boolean isValid(int data, int parity) {
        return data >= 2 && data <= DATA_MAX && parity >= 1 && parity <= PARITY_MAX;
    }

    public static Optional<ErasureShape> parse(String text) {
        Matcher numbers = TEXT.matcher(text);
        if (!numbers.matches()) {
            return Optional.empty();
        }
        int data = Integer.parseInt(numbers.group(1));
        int parity = Integer.parseInt(numbers.group(2));
        return isValid(data, parity) ? Optional.of(new ErasureShape(data, parity)) : Optional.empty();
    }

    public static ErasureShape of(StripeOrBuilder stripe) {
        return new ErasureShape(stripe.getDataShards(), stripe.getParityShards());
    }

    /** Returns nothing if the policy is empty or off. */
    public static Optional<ErasureShape> of(ErasurePolicy policy) {
        return policy.getDataShards() == 0 && policy.getParityShards() == 0
                ? Optional.empty()
                : Optional.of(new ErasureShape(policy.getDataShards(), policy.getParityShards()));
    }

    public int shards() {
        return data + parity;
    }

    /** Returns the stored bytes for each byte of data, without padding. */
    public double overhead() {
        return (double) shards() / data;
    }

    /** Returns the length of each shard, without its label. The data is padded with zeros. */
    public int shardBytes(int chunkLength) {
        return ((chunkLength - 1) / (data * BLOCK_BYTES) + 1) * BLOCK_BYTES;
    }

    /** Whether a chunk is long enough that the padding adds at most 25 %. */
    public boolean suits(int chunkLength) {
        return (long) data * shardBytes(chunkLength) - chunkLength <= chunkLength / 4;
    }

    public Stripe emptyStripe() {
        return Stripe.newBuilder().setDataShards(data).setParityShards(parity).build();
    }

    public ErasurePolicy after(int seconds) {
        return ErasurePolicy.newBuilder()
                .setDataShards(data)
                .setParityShards(parity)
                .setAfterSeconds(seconds)
                .build();
    }

    @Override
    public String toString() {
        return data + "+" + parity;
    }
}
