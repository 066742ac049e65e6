package dev.bourse.admin.identity;

/**
 * The description of an identity document. The document itself is stored elsewhere.
 *
 * @param type such as {@code passport}
 * @param country the issuing country as two letters
 * @param expires last day of validity as {@code yyyy-mm-dd}, or empty
 * @param fileName name of the submitted file
 * @param bytes size of the file
 * @param sha256 hash of the file in hexadecimal digits
 */
public record KycDocument(String type, String country, String expires, String fileName, long bytes, String sha256) {}
