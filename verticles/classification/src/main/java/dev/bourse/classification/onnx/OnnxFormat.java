package dev.bourse.classification.onnx;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import dev.bourse.classification.model.Model;
import dev.bourse.classification.model.ModelFormat;
import java.nio.file.Path;

/** Opens ONNX files. docs/guides/engines.md describes how a model names its inputs and classes. */
public final class OnnxFormat implements ModelFormat {
    @Override
    public String name() {
        return "ONNX";
    }

    @Override
    public Model open(Path file) {
        OrtEnvironment environment = OrtEnvironment.getEnvironment();
        try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
            // Batches are evaluated in parallel, so each of them uses one thread.
            options.setIntraOpNumThreads(1);
            options.setInterOpNumThreads(1);
            options.setDeterministicCompute(true);
            OrtSession session = environment.createSession(file.toString(), options);
            try {
                return OnnxModel.of(environment, session);
            } catch (IllegalArgumentException unsuitable) {
                session.close();
                throw unsuitable;
            }
        } catch (OrtException unreadable) {
            throw new IllegalArgumentException("not a valid ONNX model: " + unreadable.getMessage(), unreadable);
        }
    }
}
