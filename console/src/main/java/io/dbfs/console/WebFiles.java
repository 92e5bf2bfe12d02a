package io.dbfs.console;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files that a browser loads: a fixed list, read once. Immutable. */
final class WebFiles {
    private static final String HTML = "text/html; charset=utf-8";
    private static final String STYLE = "text/css; charset=utf-8";
    private static final String SCRIPT = "text/javascript; charset=utf-8";
    /** The resource directory of the chart library. */
    private static final String CHARTS = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    private static final List<String> SCRIPTS = List.of(
            "activity",
            "changes",
            "charts",
            "console",
            "copies",
            "details",
            "elements",
            "events",
            "files",
            "mounts",
            "node",
            "nodes",
            "overview",
            "quotas",
            "restore",
            "schedule",
            "security",
            "server",
            "slow",
            "snapshots",
            "space",
            "tasks",
            "transfers",
            "versions",
            "why");

    private final Map<String, WebReply> files = new HashMap<>();

    /** @throws IOException if the jar is damaged */
    WebFiles() throws IOException {
        add("index.html", "index.html", HTML);
        add("console.css", "console.css", STYLE);
        add("icon.svg", "icon.svg", "image/svg+xml");
        add("uplot.js", CHARTS + "uPlot.esm.js", SCRIPT);
        add("uplot.css", CHARTS + "uPlot.min.css", STYLE);
        for (String script : SCRIPTS) {
            add(script + ".js", script + ".js", SCRIPT);
        }
    }

    private void add(String name, String resource, String type) throws IOException {
        try (InputStream content = WebFiles.class.getResourceAsStream(resource)) {
            if (content == null) {
                throw new IOException("the console file " + name + " is missing from the installation");
            }
            files.put("/" + name, new WebReply(WebReply.OK, type, content.readAllBytes()));
        }
    }

    Optional<WebReply> find(String path) {
        return Optional.ofNullable(files.get(path.equals("/") ? "/index.html" : path));
    }
}
