package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.KycDocument;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.gateway.backoffice.store.DocumentStore;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** Takes the files of the documents with which traders open an account, and shows them to operators. */
final class DocumentCalls {
    private static final int MAX_ACCOUNT = (1 << 22) - 1;
    private static final int SHA256_LENGTH = 64;

    /** The unverified users of one address may use at most 1/PARTS of the storage for unverified users' files. */
    private static final int PARTS = 100;

    private final Vertx vertx;
    private final Users users;
    private final DocumentStore store;
    private final long maxUnverifiedBytes;

    DocumentCalls(Vertx vertx, Users users, DocumentStore store, long maxUnverifiedBytes) {
        this.vertx = vertx;
        this.users = users;
        this.store = store;
        this.maxUnverifiedBytes = maxUnverifiedBytes;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.SEND_DOCUMENT, this::send).putIndependent(Call.DOCUMENT, this::read);
    }

    private Future<Reply> send(Request request) {
        String sha256 = request.parameters().sha256().text(SHA256_LENGTH);
        User user = users.user(request.principal().user()).orElseThrow();
        KycDocument document = document(Optional.of(user), sha256);
        String content = new Body.DocumentUpload(request.body()).content().string();
        return vertx.executeBlocking(() -> decode(content, sha256, document.bytes()), false)
                .compose(file -> requireRoom(user, document).map(file))
                .compose(file -> store.save(user.name(), sha256, file)
                        .compose(saved -> saved
                                ? Future.succeededFuture()
                                : Future.failedFuture(
                                        unknown("The account's documents were replaced by another request")))
                        .map(saved -> Reply.ok(new Api.FileStored()
                                .fileName(document.fileName())
                                .bytes(file.length)
                                .sha256(sha256))));
    }

    /** A full database would stop all withdrawals. Concurrent uploads can exceed the limit by their size. */
    private Future<?> requireRoom(User user, KycDocument document) {
        if (!user.registered()) {
            return Future.succeededFuture();
        }
        long share = maxUnverifiedBytes / PARTS;
        return store.bytes(users.registeredBeside(user), user.name(), document.sha256())
                .compose(ofAddress -> ofAddress + document.bytes() > share
                        ? noRoom(ErrorCode.TOO_MANY_REQUESTS, "Unverified users from one IP address", share)
                        : store.bytes(users.registeredNames(), user.name(), document.sha256()))
                .compose(ofAll -> ofAll + document.bytes() > maxUnverifiedBytes
                        ? noRoom(ErrorCode.TOO_MANY_USERS, "All unverified users combined", maxUnverifiedBytes)
                        : Future.succeededFuture());
    }

    private static Future<Long> noRoom(ErrorCode code, String who, long bytes) {
        return Future.failedFuture(Problem.of(
                        code,
                        who + " can store at most " + bytes + " bytes (gateway.max-unverified-files). Try again later")
                .field("content")
                .retryAfter(3_600));
    }

    private Future<Reply> read(Request request) {
        return read((int) request.parameters().account().whole(1, MAX_ACCOUNT), request);
    }

    /** The file of an account whose digest is in the path of a request. */
    Future<Reply> read(int account, Request request) {
        String sha256 = request.parameters().sha256().text(SHA256_LENGTH);
        Optional<User> user = users.ofAccount(account);
        KycDocument document = document(user, sha256);
        return store.file(user.orElseThrow().name(), sha256)
                .map(file -> Reply.ok(new Api.DocumentFile()
                        .type(document.type())
                        .fileName(document.fileName())
                        .content(Base64.getEncoder()
                                .encodeToString(
                                        file.orElseThrow(() -> unknown("The trader has not uploaded the file yet"))))));
    }

    private static KycDocument document(Optional<User> user, String sha256) {
        return user.flatMap(User::claim).map(AccountClaim::documents).stream()
                .flatMap(documents -> documents.stream())
                .filter(document -> document.sha256().equals(sha256))
                .findFirst()
                .orElseThrow(
                        () -> unknown("The account has no document with this digest. Add one with POST /v1/account"));
    }

    private static Problem unknown(String detail) {
        return Problem.of(ErrorCode.UNKNOWN_DOCUMENT, detail).field("sha256");
    }

    private static byte[] decode(String content, String sha256, long bytes) throws NoSuchAlgorithmException {
        byte[] file;
        try {
            file = Base64.getDecoder().decode(content);
        } catch (IllegalArgumentException invalid) {
            throw Problem.of(ErrorCode.INVALID_FIELD, "content is not Base64").field("content");
        }
        String digest =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
        if (!digest.equals(sha256)) {
            throw Problem.of(ErrorCode.INVALID_FIELD, "The digest of content is " + digest + ", not " + sha256)
                    .field("content");
        }
        if (file.length != bytes) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "content has " + file.length + " bytes, but the application declares " + bytes)
                    .field("content");
        }
        return file;
    }
}
