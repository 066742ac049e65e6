package dev.bourse.classification.onnx;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Writes a small ONNX file: one input {@code X} with rows, multiplied by a matrix of weights, gives the output
 * {@code scores}. The file format is that of Protocol Buffers.
 */
final class LinearModel {
    private static final int FLOAT = 1;
    private static final int OPERATOR_SET = 13;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private LinearModel() {}

    /** @param weights a row for each input, with a weight for each class */
    static Path write(Path file, float[][] weights, Map<String, String> properties) throws IOException {
        LinearModel node = new LinearModel()
                .text(1, "X")
                .text(1, "weights")
                .text(2, "scores")
                .text(4, "MatMul");
        LinearModel graph = new LinearModel()
                .message(1, node)
                .text(2, "linear")
                .message(5, matrix(weights))
                .message(11, tensor("X", weights.length))
                .message(12, tensor("scores", weights[0].length));
        LinearModel model = new LinearModel().number(1, 8).message(7, graph);
        model.message(8, new LinearModel().text(1, "").number(2, OPERATOR_SET));
        properties.forEach((name, value) ->
                model.message(14, new LinearModel().text(1, name).text(2, value)));
        return Files.write(file, model.out.toByteArray());
    }

    private static LinearModel matrix(float[][] weights) {
        ByteBuffer values = ByteBuffer.allocate(weights.length * weights[0].length * Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        for (float[] row : weights) {
            for (float weight : row) {
                values.putFloat(weight);
            }
        }
        return new LinearModel()
                .number(1, weights.length)
                .number(1, weights[0].length)
                .number(2, FLOAT)
                .text(8, "weights")
                .bytes(9, values.array());
    }

    private static LinearModel tensor(String name, int columns) {
        LinearModel shape = new LinearModel()
                .message(1, new LinearModel().text(2, "rows"))
                .message(1, new LinearModel().number(1, columns));
        LinearModel type =
                new LinearModel().message(1, new LinearModel().number(1, FLOAT).message(2, shape));
        return new LinearModel().text(1, name).message(2, type);
    }

    private LinearModel number(int field, long value) {
        varint((long) field << 3);
        varint(value);
        return this;
    }

    private LinearModel text(int field, String value) {
        return bytes(field, value.getBytes(StandardCharsets.UTF_8));
    }

    private LinearModel message(int field, LinearModel value) {
        return bytes(field, value.out.toByteArray());
    }

    private LinearModel bytes(int field, byte[] value) {
        varint((long) field << 3 | 2);
        varint(value.length);
        out.writeBytes(value);
        return this;
    }

    private void varint(long value) {
        long rest = value;
        while (rest > 0x7f) {
            out.write((int) ((rest & 0x7f) | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
    }
}
