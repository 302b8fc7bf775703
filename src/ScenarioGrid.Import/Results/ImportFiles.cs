using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Import.Results;

/// <summary>The files of an import. Their bytes depend only on the arguments and the state of the chain.</summary>
public static class ImportFiles
{
    /// <summary>The starter campaign, which the user edits.</summary>
    public const string Campaign = "campaign.yaml";

    /// <summary>The imported instances, which campaigns include.</summary>
    public const string Instances = "instances.yaml";

    /// <summary>The block, the origin of each value, the checks and the hashes of the imported files.</summary>
    public const string Provenance = "provenance.json";

    /// <summary>The JSON Schema of campaigns, for editors.</summary>
    public const string Schema = "scenariogrid.schema.json";

    private const int MaxProvenanceBytes = 16 << 20;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Returns the text of each file by its name.</summary>
    public static SortedDictionary<string, string> Format(ImportResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        var files = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            [Campaign] = result.Campaign.ReplaceLineEndings("\n").TrimEnd() + "\n",
            [Instances] = FormatInstances(result),
            [Provenance] = FormatProvenance(result),
        };
        foreach (var table in result.Tables)
        {
            files.Add(table.FileName, table.Text);
        }

        return files;
    }

    /// <summary>Checks that a folder can receive an import without losing a file.</summary>
    /// <exception cref="ImportException">The folder is a file or is not empty.</exception>
    public static void CheckFolder(string folder)
    {
        if (File.Exists(folder) || (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any()))
        {
            throw new ImportException(ImportFailure.InvalidInput,
                $"{folder} exists and is not an empty folder; choose another folder with --dir, or refresh an "
                + "earlier import with --update");
        }
    }

    /// <summary>Writes files into a new or empty folder. If one cannot be written, none is left.</summary>
    /// <exception cref="ImportException">The folder is not empty.</exception>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public static void Write(IReadOnlyDictionary<string, string> files, string folder)
    {
        ArgumentNullException.ThrowIfNull(files);
        CheckFolder(folder);
        Directory.CreateDirectory(folder);
        try
        {
            // The campaign comes last, so that a killed process leaves nothing that can be run.
            foreach (var (name, text) in files.OrderBy(file => file.Key == Campaign))
            {
                WriteFile(folder, name, text);
            }
        }
        catch (IOException)
        {
            files.Keys.ToList().ForEach(name => File.Delete(Path.Combine(folder, name)));
            throw;
        }
    }

    /// <summary>Checks that a folder has an earlier import of a contract, and that no imported file was edited.
    /// </summary>
    /// <exception cref="ImportException">An update would mix two contracts, or would lose an edit.</exception>
    public static void CheckUpdate(string folder, Address address)
    {
        ImportException Invalid(string text) => new(ImportFailure.InvalidInput, $"--update: {text}");
        var path = Path.Combine(folder, Provenance);
        var earlier = ReadProvenance(path);
        if (earlier?.Address != address.ToString() || earlier.Sha256 is null)
        {
            throw Invalid($"{path} does not describe an import of {address}; name its folder with --dir");
        }

        foreach (var (name, hash) in earlier.Sha256)
        {
            var file = Path.Combine(folder, Path.GetFileName(name));
            if (File.Exists(file) && ComputeHash(ReadForUpdate(file)) != hash)
            {
                throw Invalid($"{file} was edited and would be replaced; move the changes to {Campaign} or to the "
                    + "options of the import, and delete the file");
            }
        }
    }

    /// <summary>Returns the price factors of the import in a folder by symbol, or none if it has no import.</summary>
    public static IReadOnlyDictionary<string, string> ReadFactors(string folder) =>
        ByName(ReadProvenance(Path.Combine(folder, Provenance))?.Factors);

    /// <summary>Replaces the files of an earlier import. The campaign and all other files are kept.</summary>
    /// <exception cref="ImportException">A file of the user has the name of a new table.</exception>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public static void Update(IReadOnlyDictionary<string, string> files, string folder)
    {
        ArgumentNullException.ThrowIfNull(files);
        var imported = ReadProvenance(Path.Combine(folder, Provenance))?.Sha256 ?? [];
        foreach (var name in files.Keys.Except([Campaign, Provenance, Schema, .. imported.Keys]))
        {
            var file = Path.Combine(folder, name);
            if (File.Exists(file) && ReadForUpdate(file) != files[name])
            {
                throw new ImportException(ImportFailure.InvalidInput,
                    $"--update: {file} is not from the earlier import and would be replaced; rename it");
            }
        }

        // Without the instances no campaign runs, so an interrupted update cannot mix the data of two blocks.
        File.Delete(Path.Combine(folder, Instances));
        var replaced = files.Where(file => file.Key != Campaign || !File.Exists(Path.Combine(folder, Campaign)));
        foreach (var (name, text) in replaced.OrderBy(file => file.Key == Instances))
        {
            WriteFile(folder, name, text);
        }
    }

    /// <summary>Returns the facts of the import in a folder by name, or none if it has no import.</summary>
    internal static IReadOnlyDictionary<string, string> ReadFacts(string folder) =>
        ByName(ReadProvenance(Path.Combine(folder, Provenance))?.Facts);

    private static Dictionary<string, string> ByName(ImportedValue[]? values) => (values ?? [])
        .Where(value => value is { Name: not null, Value: not null }).DistinctBy(value => value.Name)
        .ToDictionary(value => value.Name, value => value.Value);

    /// <summary>Reads a file with the right to write, so that one in use stops the update before it begins.</summary>
    private static string ReadForUpdate(string path)
    {
        try
        {
            using var reader = new StreamReader(File.Open(path, FileMode.Open, FileAccess.ReadWrite));
            return reader.ReadToEnd();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new FileInUseException($"{path} is read-only or open in another program; close it", e);
        }
    }

    private static void WriteFile(string folder, string name, string text) =>
        AtomicFile.Write(Path.Combine(folder, name), file => file.Write(Encoding.UTF8.GetBytes(text)));

    private static EarlierImport? ReadProvenance(string path)
    {
        try
        {
            return File.Exists(path) && new FileInfo(path).Length is > 0 and <= MaxProvenanceBytes
                ? JsonSerializer.Deserialize<EarlierImport>(File.ReadAllText(path), Json)
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string ComputeHash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>Names the source and the parameters that were not read. Reports show this text.</summary>
    private static string Describe(ImportResult result)
    {
        string List(Origin origin, string heading)
        {
            var names = result.Instances.SelectMany(instance => instance.Parameters.Items
                .Where(value => value.Origin == origin).Select(value => $"{instance.Name}.{value.Name}")).ToList();
            return names.Count > 0 ? $" {heading}: {string.Join(", ", names)}." : "";
        }

        return $"The {result.Kind} data was read from {result.Address} on {result.Block}, hash {result.Block.Hash}."
            + List(Origin.Estimated, "Estimated from that data") + List(Origin.Assumed, "ASSUMED by the import");
    }

    private static string FormatInstances(ImportResult result)
    {
        List<string> lines =
        [
            $"# To change a value, set it in {Campaign}. 'import --update' replaces this file.",
            $"# A parameter that is not listed keeps its default, which is ASSUMED. {Provenance} has further details.",
            $"description: {YamlText.Quote(Describe(result))}",
        ];
        if (result.Warnings.Count > 0)
        {
            lines.AddRange(result.Warnings.Select(warning => $"  - {YamlText.Quote(warning)}").Prepend("warnings:"));
        }

        lines.AddRange("scenario:", "  instances:");
        foreach (var instance in result.Instances)
        {
            lines.AddRange($"    {instance.Name}:", $"      kind: {instance.Kind}");
            lines.AddRange(instance.Parameters.Items.Select(value =>
                $"      {value.Name}: {value.Value}  # {value.Origin.ToString().ToUpperInvariant()}: {value.Source}"));
        }

        return string.Join('\n', lines) + "\n";
    }

    private static string FormatProvenance(ImportResult result)
    {
        var instances = result.Instances.Select(item => new
        {
            item.Name,
            item.Kind,
            item.Asset,
            item.QuoteAsset,
            item.Addresses,
            Parameters = item.Parameters.Items,
        });
        var tables = result.Tables.Select(table => new { File = table.FileName, Columns = table.Columns.Items });
        var hashes = result.Tables.ToDictionary(table => table.FileName, table => ComputeHash(table.Text));
        hashes.Add(Instances, ComputeHash(FormatInstances(result)));
        var provenance = new
        {
            result.Kind,
            Address = result.Address.ToString(),
            result.Block.ChainId,
            BlockNumber = result.Block.Number,
            BlockHash = result.Block.Hash,
            BlockTime = result.Block.Time,
            result.Summary,
            result.Checks,
            result.Warnings,
            Facts = result.Facts.Items,
            Factors = result.Factors.Items,
            Instances = instances,
            Tables = tables,
            Sha256 = hashes,
        };
        return JsonSerializer.Serialize(provenance, Json) + "\n";
    }

    private sealed record EarlierImport(
        string? Address, Dictionary<string, string>? Sha256, ImportedValue[]? Factors, ImportedValue[]? Facts);
}
