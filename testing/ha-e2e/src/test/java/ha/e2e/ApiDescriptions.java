package ha.e2e;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import ha.model.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Copies the Javadoc of the records into their schemas, so that each field is described in one
 * place.
 */
final class ApiDescriptions {
  private ApiDescriptions() {}

  static String addedTo(String document) throws IOException {
    Map<String, Object> root = mapping(Json.read(document, Map.class));
    Map<String, Object> schemas = mapping(mapping(root.get("components")).get("schemas"));
    comments(schemas.keySet())
        .forEach((type, comment) -> {
          if (schemas.containsKey(type)) {
            describe(mapping(schemas.get(type)), comment);
          }
        });
    return Json.pretty(root) + "\n";
  }

  private static void describe(Map<String, Object> schema, String comment) {
    List<String> parts =
        List.of(
            comment
                .replace("<p>", "")
                .replaceAll("\\s+", " ")
                .replaceAll("\\{@\\w+ #?([^}]*)}", "`$1`")
                .split("@param ", -1));
    schema.put("description", parts.getFirst().strip());
    Map<String, Object> fields = mapping(schema.getOrDefault("properties", Map.of()));
    for (String parameter : parts.subList(1, parts.size())) {
      String[] words = parameter.split(" ", 2);
      if (fields.containsKey(words[0])) {
        mapping(fields.get(words[0])).put("description", words[1].strip());
      }
    }
  }

  private static Map<String, String> comments(Set<String> types) throws IOException {
    Set<String> names =
        types.stream().map(type -> type.split("\\.", 2)[0] + ".java").collect(Collectors.toSet());
    var compiler = ToolProvider.getSystemJavaCompiler();
    Map<String, String> comments = new HashMap<>();
    try (Stream<Path> api = Files.walk(Path.of("../../ha-api/src/main/java"));
        Stream<Path> model = Files.walk(Path.of("../../ha-model/src/main/java"));
        var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      List<Path> sources =
          Stream.concat(model, api)
              .filter(file -> names.contains(file.getFileName().toString()))
              .toList();
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
      for (CompilationUnitTree unit : task.parse()) {
        new TreePathScanner<Void, String>() {
          @Override
          public Void visitClass(ClassTree type, String outer) {
            String name = outer + type.getSimpleName();
            Optional.ofNullable(Trees.instance(task).getDocComment(getCurrentPath()))
                .ifPresent(text -> comments.put(name, text));
            return super.visitClass(type, name + ".");
          }
        }.scan(unit, "");
      }
    }
    return comments;
  }

  @SuppressWarnings("unchecked") // The keys of JSON are strings.
  private static Map<String, Object> mapping(@Nullable Object json) {
    return (Map<String, Object>) Objects.requireNonNull(json);
  }
}
