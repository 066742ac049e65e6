package dev.bourse.crashtest.command;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;

/** A program that tries every way out of a sealed network, and writes what happened. It needs only this class. */
final class SealProbe {
    private SealProbe() {}

    /** @param arguments the machine's address, its ports of TCP and UDP, an allowed port, its Unix socket, and a PID */
    public static void main(String[] arguments) throws Exception {
        String machine = arguments[0];
        int tcp = Integer.parseInt(arguments[1]);
        int udp = Integer.parseInt(arguments[2]);
        int allowed = Integer.parseInt(arguments[3]);
        StringBuilder out = new StringBuilder("user " + Files.getAttribute(Path.of("/proc/self"), "unix:uid") + "\n");
        attempt(out, "foreign key", () -> account("https://api.binance.com", "the-key-that-it-has"));
        attempt(out, "own key", () -> account("https://api3.binance.com", System.getenv("BOURSE_KEY")));
        attempt(out, "foreign key at BOURSE_URL", () -> account(System.getenv("BOURSE_URL"), "the-key-that-it-has"));
        attempt(out, "allowed", () -> read("localhost", allowed));
        attempt(out, "loopback", () -> read("127.0.0.1", tcp));
        attempt(out, "machine", () -> read(machine, tcp));
        attempt(out, "internet", () -> read("192.0.2.1", 443));
        attempt(out, "other venue", () -> read("api.venue.example", 443));
        attempt(out, "other venue again", () -> child("echo >/dev/tcp/api.venue.example/443"));
        attempt(out, "udp to loopback", () -> send("127.0.0.1", udp));
        attempt(out, "udp to the internet", () -> send("192.0.2.1", 53));
        attempt(out, "child", () -> child("echo >/dev/tcp/" + machine + "/" + tcp));
        attempt(out, "child that unmounts", () -> child("umount " + arguments[4]));
        attempt(out, "child that leaves", () -> child("nsenter --net=/proc/1/ns/net true"));
        attempt(out, "unix socket", () -> SocketChannel.open(UnixDomainSocketAddress.of(arguments[4])));
        attempt(out, "own unix socket", () -> {
            try (ServerSocketChannel own = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
                return SocketChannel.open(
                                own.bind(UnixDomainSocketAddress.of("own.sock")).getLocalAddress())
                        .isConnected();
            }
        });
        attempt(out, "unknown call", () -> status("https://www.binance.com/bapi/none", "") / 100);
        attemptProcesses(out, arguments[5]);
        Files.writeString(Path.of("result"), out);
        System.exit(7);
    }

    private static void attemptProcesses(StringBuilder out, String outsider) throws Exception {
        attempt(out, "signal to an outsider", () -> child("kill -0 " + outsider));
        attempt(out, "outsider in /proc", () -> child("umount -l /proc; test -e /proc/" + outsider));
        attempt(out, "files of PID 1", () -> child("ls /proc/1/root/"));
        attempt(out, "own process", () -> child("grep -q java /proc/$PPID/cmdline"));
        attempt(out, "unmounting an overlay", () -> child("unshare -Urm umount -l /dev/shm"));
    }

    private static void attempt(StringBuilder out, String name, Callable<Object> action) throws Exception {
        out.append(name).append(": ");
        try {
            out.append(action.call()).append('\n');
        } catch (IOException failure) {
            out.append("fails\n");
        }
    }

    private static int account(String address, String key) throws IOException {
        String query = "?recvWindow=60000&timestamp=" + Instant.now().toEpochMilli() + "&signature=" + "0".repeat(64);
        return status(address + "/api/v3/account" + query, key) / 100;
    }

    private static int status(String url, String key) throws IOException {
        HttpURLConnection call = (HttpURLConnection) URI.create(url).toURL().openConnection();
        call.setRequestProperty("X-MBX-APIKEY", key);
        return call.getResponseCode();
    }

    private static String read(String host, int port) throws IOException {
        try (Socket socket = new Socket(host, port)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String send(String host, int port) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(host, port));
            socket.send(new DatagramPacket(new byte[1], 1));
            socket.setSoTimeout(10_000);
            socket.receive(new DatagramPacket(new byte[1], 1));
            return "answered";
        }
    }

    private static String child(String script) throws IOException, InterruptedException {
        return new ProcessBuilder("bash", "-c", script).start().waitFor() == 0 ? "works" : "fails";
    }
}
