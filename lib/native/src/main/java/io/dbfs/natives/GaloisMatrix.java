package io.dbfs.natives;

import com.kenai.jffi.MemoryIO;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;
import jnr.ffi.types.u_int8_t;
import org.jspecify.annotations.Nullable;

/** A matrix over GF(2^8) that ISA-L multiplies with buffers. Immutable. */
public final class GaloisMatrix {
    private static final int TABLE_BYTES = 32;
    private static volatile @Nullable Functions loaded;

    private final int columns;
    private final int rows;
    private final byte[] tables;

    /** The functions of ISA-L; public because the generated implementation is in another class loader. */
    public interface Functions {
        void gf_gen_cauchy1_matrix(@Out byte[] matrix, int rows, int columns);

        int gf_invert_matrix(@In byte[] matrix, @Out byte[] inverse, int size);

        byte gf_mul(@u_int8_t byte one, @u_int8_t byte other);

        void ec_init_tables(int columns, int rows, @In byte[] matrix, @Out byte[] tables);

        void ec_encode_data(
                int length, int columns, int rows, @In byte[] tables, @In long[] sources, @In long[] targets);
    }

    private GaloisMatrix(int columns, byte[] coefficients) {
        this.columns = columns;
        rows = coefficients.length / columns;
        tables = new byte[coefficients.length * TABLE_BYTES];
        library().ec_init_tables(columns, rows, coefficients, tables);
    }

    /** A failure is not remembered, so the library can be installed while the process runs. */
    private static Functions library() {
        Functions functions = loaded;
        if (functions == null) {
            functions = NativeLibraries.loader(Functions.class).load("libisal.so.2");
            loaded = functions;
        }
        return functions;
    }

    public static boolean isAvailable() {
        try {
            var _ = library();
            return true;
        } catch (UnsatisfiedLinkError missing) {
            return false;
        }
    }

    /**
     * Returns the matrix that computes some shards of a systematic Cauchy code from others.
     *
     * @param sources distinct indexes, as many as the code has data shards
     * @throws UnsatisfiedLinkError if the library is not installed
     */
    public static GaloisMatrix between(List<Integer> sources, List<Integer> targets) {
        Functions isal = library();
        int size = sources.size();
        int shards = Math.max(Collections.max(sources), Collections.max(targets)) + 1;
        byte[] code = new byte[Math.max(size, shards) * size];
        isal.gf_gen_cauchy1_matrix(code, shards, size);
        byte[] known = new byte[size * size];
        for (int row = 0; row < size; row++) {
            System.arraycopy(code, sources.get(row) * size, known, row * size, size);
        }
        byte[] inverse = new byte[size * size];
        if (isal.gf_invert_matrix(known, inverse, size) != 0) {
            throw new IllegalArgumentException("sources: " + sources + " (expected: distinct indexes)");
        }
        byte[] product = new byte[targets.size() * size];
        for (int cell = 0; cell < product.length; cell++) {
            for (int at = 0; at < size; at++) {
                product[cell] ^=
                        isal.gf_mul(code[targets.get(cell / size) * size + at], inverse[at * size + cell % size]);
            }
        }
        return new GaloisMatrix(size, product);
    }

    /** Fills the remaining bytes of the targets. All buffers are direct and equally long, and their positions do not change. */
    public void multiply(List<ByteBuffer> sources, List<ByteBuffer> targets) {
        int length = sources.get(0).remaining();
        try {
            library()
                    .ec_encode_data(
                            length,
                            columns,
                            rows,
                            tables,
                            addresses(sources, columns, length),
                            addresses(targets, rows, length));
        } finally {
            Reference.reachabilityFence(sources);
            Reference.reachabilityFence(targets);
        }
    }

    private static long[] addresses(List<ByteBuffer> buffers, int count, int length) {
        if (buffers.size() != count
                || buffers.stream().anyMatch(buffer -> !buffer.isDirect() || buffer.remaining() != length)) {
            throw new IllegalArgumentException(
                    "buffers: " + buffers + " (expected: " + count + " direct ones of " + length + " bytes)");
        }
        return buffers.stream()
                .mapToLong(buffer -> MemoryIO.getInstance().getDirectBufferAddress(buffer) + buffer.position())
                .toArray();
    }
}
