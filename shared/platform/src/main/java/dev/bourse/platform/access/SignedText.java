package dev.bourse.platform.access;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * Signs and reads texts in the compact form of JSON Web Signatures. Each type has one fixed header, and texts with any
 * other header are rejected. So a text cannot choose its own algorithm.
 */
final class SignedText {
    private final String header;
    private final int maxLength;

    /** @param maxLength maximum length in characters, including header and signature */
    SignedText(String type, int maxLength) {
        header = encode("{\"alg\":\"EdDSA\",\"typ\":\"" + type + "\"}") + ".";
        this.maxLength = maxLength;
    }

    /** Whether a text has the header of this type. This does not check the signature. */
    boolean isLike(String text) {
        return text.length() <= maxLength && text.startsWith(header);
    }

    /** Returns the content of a text without verifying its signature. */
    Optional<String> unverified(String text) {
        int signature = text.lastIndexOf('.');
        try {
            return isLike(text) && signature > header.length()
                    ? Optional.of(decode(text.substring(header.length(), signature)))
                    : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    String write(String content, SigningKey key) {
        String signed = header + encode(content);
        return signed + "." + key.sign(signed);
    }

    Optional<String> read(String text, VerifyingKey key) {
        int signature = text.lastIndexOf('.');
        if (!isLike(text) || signature <= header.length()) {
            return Optional.empty();
        }
        String signed = text.substring(0, signature);
        if (!key.verifies(signed, text.substring(signature + 1))) {
            return Optional.empty();
        }
        // The signature is valid, so the content is valid base64url.
        return Optional.of(decode(signed.substring(header.length())));
    }

    private static String decode(String text) {
        return new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
