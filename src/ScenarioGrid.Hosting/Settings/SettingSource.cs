using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Hosting.Settings;

/// <summary>The value of a setting and its origin.</summary>
/// <param name="Setting">The setting.</param>
/// <param name="Value">The value as text, or null if there is none.</param>
/// <param name="Origin">The flag, the environment variable, the file name, or "default".</param>
internal sealed record SettingValue(Setting Setting, string? Value, string Origin);

/// <summary>The raw values of all settings. The order of precedence is flag, environment, file, default.</summary>
internal sealed class SettingSource
{
    /// <summary>The name of the settings file in the working directory.</summary>
    public const string FileName = "scenariogrid.config.yaml";

    private readonly Dictionary<Setting, SettingValue> _values = [];

    private SettingSource()
    {
    }

    /// <summary>The value of every setting, in the order of <see cref="Setting.All"/>.</summary>
    public IEnumerable<SettingValue> Values => Setting.All.Select(s => _values[s]);

    /// <summary>Reads all settings.</summary>
    /// <param name="flags">The arguments, in the form <c>--redis host:port</c> or <c>--redis=host:port</c>.</param>
    /// <param name="variable">Looks up an environment variable.</param>
    /// <param name="file">The settings file; it need not exist.</param>
    /// <exception cref="SettingException">
    /// A flag is unknown or has no value, or the file is unreadable or has a misspelt key.
    /// </exception>
    public static SettingSource Read(IReadOnlyList<string> flags, Func<string, string?> variable, string file)
    {
        var source = new SettingSource();
        var fromFlags = ParseFlags(flags);
        var fromFile = File.Exists(file) ? ReadFile(file) : [];
        var fileName = Path.GetFileName(file);
        Layer[] layers =
        [
            new(fromFlags.GetValueOrDefault, s => $"--{s.Flag}"),
            new(s => variable(s.Environment) is { Length: > 0 } text ? text : null, s => s.Environment),
            new(fromFile.GetValueOrDefault, s => s.Key, fileName),
        ];
        foreach (var setting in Setting.All)
        {
            var found = layers.Select(layer => ReadLayer(layer, setting)).OfType<SettingValue>();
            source._values[setting] = found.FirstOrDefault() ?? new(setting, setting.Default, "default");
        }

        return source;
    }

    /// <summary>Returns the value of a setting as text, or null.</summary>
    public string? GetText(Setting setting) => _values[setting].Value;

    /// <summary>Creates an exception that names a setting and the origin of its value.</summary>
    public SettingException CreateError(Setting setting, string problem) =>
        new($"{setting.Key} ({_values[setting].Origin}): {problem}");

    private static Dictionary<Setting, string> ParseFlags(IReadOnlyList<string> flags)
    {
        var values = new Dictionary<Setting, string>();
        for (var i = 0; i < flags.Count; i++)
        {
            var parts = flags[i].Split('=', 2);
            var name = parts[0];
            var value = parts.ElementAtOrDefault(1);
            if (!name.StartsWith("--", StringComparison.Ordinal) || Find(s => s.Flag, name[2..]) is not { } setting)
            {
                throw new SettingException(
                    $"unknown flag {name}" + Suggestion.Text(name, Setting.All.Select(s => "--" + s.Flag)));
            }

            value ??= ++i < flags.Count ? flags[i] : throw new SettingException($"{name} needs a value");
            values[setting] = setting == Setting.Plugin && values.TryGetValue(setting, out var earlier)
                ? earlier + Path.PathSeparator + value
                : value;
        }

        return values;
    }

    private static Dictionary<Setting, string> ReadFile(string file)
    {
        var problems = new DiagnosticBag();
        var bytes = ReadBytes(file);
        if (bytes.All(b => b is (byte)' ' or (byte)'\n' or (byte)'\r'))
        {
            return [];
        }

        var root = SpecReader.Read(file, bytes, problems);
        if (problems.Sorted() is [var problem, ..])
        {
            throw new SettingException(problem.ToString());
        }

        var values = new Dictionary<Setting, string>();
        foreach (var entry in (root as SpecMap)?.Entries ?? [])
        {
            if (Find(s => s.Key, entry.Key) is { } setting)
            {
                values[setting] = entry.Value is SpecScalar scalar
                    ? scalar.Text
                    : throw new SettingException($"{file}:{entry.Line}: {entry.Key} must be a single value");
            }
            else if (Suggestion.FindNearest(entry.Key, Setting.All.Select(s => s.Key)) is { } near)
            {
                // Other programs may share the file, so only a key that resembles a setting is an error.
                throw new SettingException($"{file}:{entry.Line}: unknown key {entry.Key} (did you mean '{near}'?)");
            }
        }

        return values;
    }

    private static byte[] ReadBytes(string file)
    {
        try
        {
            return BoundedFile.ReadAllBytes(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new SettingException($"{file} cannot be read: {e.Message}");
        }
    }

    private static Setting? Find(Func<Setting, string> name, string text) =>
        Setting.All.FirstOrDefault(s => name(s) == text);

    /// <summary>Returns a setting's value in one layer, or null.</summary>
    private static SettingValue? ReadLayer(Layer layer, Setting setting) => layer.GetValue(setting) is { } text
        ? new SettingValue(setting, text, layer.FileName ?? layer.GetName(setting))
        : null;

    /// <summary>One place that can set values: the flags, the environment or the file.</summary>
    private sealed record Layer(
        Func<Setting, string?> GetValue, Func<Setting, string> GetName, string? FileName = null);
}
