package dev.bourse.sandbox.seal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERUTCTime;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * A certificate for the host names of venues, from an authority that was made for it alone. The authority's key is
 * dropped after it has signed, so it can vouch for nothing else. No key is written to a file.
 *
 * @param key the private key of {@code venue}
 */
record VenueCertificate(Certificate authority, Certificate venue, PrivateKey key) {

    /** Has the extensions that OpenSSL's strict check demands, which Python makes since 3.13. */
    static VenueCertificate issue(List<String> hosts) throws IOException {
        try {
            return Issuer.issue(hosts);
        } catch (GeneralSecurityException absent) {
            throw unsupported(absent);
        }
    }

    /** One line, for the pipe to the relay. */
    String encode() {
        try {
            return Stream.of(authority.getEncoded(), venue.getEncoded(), key.getEncoded())
                    .map(Base64.getEncoder()::encodeToString)
                    .collect(Collectors.joining(" "));
        } catch (GeneralSecurityException absent) {
            throw unsupported(absent);
        }
    }

    static VenueCertificate decode(String line) {
        List<byte[]> parts =
                Stream.of(line.split(" ", -1)).map(Base64.getDecoder()::decode).toList();
        try {
            return new VenueCertificate(
                    certificate(parts.get(0)),
                    certificate(parts.get(1)),
                    KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(parts.get(2))));
        } catch (GeneralSecurityException absent) {
            throw unsupported(absent);
        }
    }

    /** The server's side of TLS. */
    SSLContext server() {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("venue", key, new char[0], new Certificate[] {venue});
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException | IOException absent) {
            throw unsupported(absent);
        }
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return "a certificate for venues";
    }

    private static Certificate certificate(byte[] der) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }

    private static IllegalStateException unsupported(Exception cause) {
        return new IllegalStateException("this JVM does not support TLS with ECDSA", cause);
    }

    /** A class of its own, so that the relay does not load Bouncy Castle. */
    private static final class Issuer {
        private static final AlgorithmIdentifier ALGORITHM =
                new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        private static final X500Name AUTHORITY = new X500Name("CN=Bourse sandbox authority");
        private static final int KEY_ID_BYTES = 20;

        static VenueCertificate issue(List<String> hosts) throws GeneralSecurityException, IOException {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair authority = generator.generateKeyPair();
            KeyPair venue = generator.generateKeyPair();

            ExtensionsGenerator ofAuthority = new ExtensionsGenerator();
            ofAuthority.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            ofAuthority.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
            ExtensionsGenerator ofVenue = new ExtensionsGenerator();
            ofVenue.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            ofVenue.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
            ofVenue.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(hosts.stream()
                            .map(host -> new GeneralName(GeneralName.dNSName, host))
                            .toArray(GeneralName[]::new)));
            return new VenueCertificate(
                    sign(AUTHORITY, authority, ofAuthority, authority),
                    sign(new X500Name("CN=Bourse sandbox"), venue, ofVenue, authority),
                    venue.getPrivate());
        }

        private static Certificate sign(X500Name name, KeyPair subject, ExtensionsGenerator extensions, KeyPair issuer)
                throws GeneralSecurityException, IOException {
            extensions.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(id(subject)));
            extensions.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(id(issuer)));
            V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
            fields.setSerialNumber(new ASN1Integer(new BigInteger(Long.SIZE, new SecureRandom()).add(BigInteger.ONE)));
            fields.setSignature(ALGORITHM);
            fields.setIssuer(AUTHORITY);
            // From 1980 to 2049, because a program's clock may be set to the time of a recording.
            fields.setStartDate(new DERUTCTime("800101000000Z"));
            fields.setEndDate(new DERUTCTime("491231235959Z"));
            fields.setSubject(name);
            fields.setSubjectPublicKeyInfo(
                    SubjectPublicKeyInfo.getInstance(subject.getPublic().getEncoded()));
            fields.setExtensions(extensions.generate());
            TBSCertificate body = fields.generateTBSCertificate();
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(issuer.getPrivate());
            signature.update(body.getEncoded(ASN1Encoding.DER));
            return certificate(
                    new DERSequence(new ASN1Encodable[] {body, ALGORITHM, new DERBitString(signature.sign())})
                            .getEncoded(ASN1Encoding.DER));
        }

        private static byte[] id(KeyPair keys) throws GeneralSecurityException {
            return Arrays.copyOf(
                    MessageDigest.getInstance("SHA-256").digest(keys.getPublic().getEncoded()), KEY_ID_BYTES);
        }
    }
}
