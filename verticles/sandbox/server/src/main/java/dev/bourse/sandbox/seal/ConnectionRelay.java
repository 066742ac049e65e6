package dev.bourse.sandbox.seal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Carries the connections of a sealed network out of it, byte by byte. Its threads belong to the machine's network. */
final class ConnectionRelay {
    /** For each route. Further connections wait. The sandbox has a lower limit, and enforces it as a venue does. */
    private static final int MAX_CONNECTIONS = 2_000;

    private static final int MAX_NOTICES = 200;
    private static final int MAX_QUERY_BYTES = 512;

    private final SSLSocketFactory tls;
    private final Path folder;
    private final Consumer<String> out;

    private final Set<String> told = new HashSet<>();
    private volatile boolean trusted;

    /** Work that ends with a socket. */
    private interface Transfer {
        void run() throws IOException, InterruptedException;
    }

    ConnectionRelay(VenueCertificate certificate, Path folder, Consumer<String> out) {
        tls = certificate.server().getSocketFactory();
        this.folder = folder;
        this.out = out;
    }

    /** Starts to answer the queries of DNS. */
    void serve(DatagramChannel server, HostNames names) {
        start(() -> {
            ByteBuffer query = ByteBuffer.allocate(MAX_QUERY_BYTES);
            while (server.isOpen()) {
                SocketAddress client = server.receive(query.clear());
                try {
                    server.send(names.answer(query.flip(), this::refuse), client);
                } catch (IOException | RuntimeException ignored) {
                    // A malformed query gets no answer, as anywhere.
                }
            }
        });
    }

    private void refuse(String host) {
        tell("The bot tried to reach " + host + ", which is blocked.");
    }

    /** Starts to accept the connections of a route. */
    void serve(ServerSocketChannel listener, Route route) {
        Semaphore room = new Semaphore(MAX_CONNECTIONS);
        start(() -> {
            while (listener.isOpen()) {
                room.acquire();
                SocketChannel client = listener.accept();
                start(() -> {
                    try (client) {
                        client.setOption(StandardSocketOptions.TCP_NODELAY, true);
                        carry(route.kind() == Route.Kind.VENUE ? handshake(client.socket()) : client.socket(), route);
                    } finally {
                        room.release();
                    }
                });
            }
        });
    }

    private Socket handshake(Socket client) throws IOException {
        SSLSocket socket = (SSLSocket) tls.createSocket(client, null, /* autoClose= */ true);
        try {
            socket.startHandshake();
            trusted = true;
            return socket;
        } catch (IOException failure) {
            // Clients that reject a certificate do not say so in one way. Later, it is a program that was killed.
            if (!trusted) {
                tell("The bot aborted a TLS handshake. If it does not trust the sandbox's certificate,"
                        + " configure it to load CA certificates from SSL_CERT_FILE. On a fast clock, the"
                        + " handshake may simply have timed out.");
            }
            throw failure;
        }
    }

    /** The end of the client's stream is passed on, and the end of the server's ends the connection. */
    private void carry(Socket client, Route route) throws IOException {
        try (client;
                SocketChannel server = connect(route)) {
            InputStream fromClient = client.getInputStream();
            OutputStream toServer = Channels.newOutputStream(server);
            start(() -> {
                try {
                    fromClient.transferTo(toServer);
                    server.shutdownOutput();
                } catch (IOException broken) {
                    toServer.close();
                }
            });
            Channels.newInputStream(server).transferTo(client.getOutputStream());
        }
    }

    private SocketChannel connect(Route route) throws IOException {
        if (route.kind() != Route.Kind.OUTSIDE) {
            return SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve(RelayApplication.SOCKET)));
        }
        try {
            return SocketChannel.open(new InetSocketAddress(
                            route.server().host(), route.server().port()))
                    .setOption(StandardSocketOptions.TCP_NODELAY, true);
        } catch (IOException | UnresolvedAddressException failure) {
            String reason = failure instanceof IOException ? failure.getMessage() : "no such host";
            tell("The bot is allowed to connect to " + route.server() + ", but this machine cannot reach it: " + reason
                    + ".");
            throw new IOException(reason, failure);
        }
    }

    private synchronized void tell(String notice) {
        if (told.size() < MAX_NOTICES && told.add(notice)) {
            out.accept(notice + (told.size() == MAX_NOTICES ? " Further notices are suppressed." : ""));
        }
    }

    private static void start(Transfer work) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException ignored) {
                // One side has broken the connection off, and the other sees it closed.
            }
        });
    }
}
