using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Import.Rpc;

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

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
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
                $"{folder} exists and is not an empty folder; choose another folder with --dir");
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
                Storage.AtomicFile.Write(Path.Combine(folder, name), file => file.Write(Encoding.UTF8.GetBytes(text)));
            }
        }
        catch (IOException)
        {
            files.Keys.ToList().ForEach(name => File.Delete(Path.Combine(folder, name)));
            throw;
        }
    }

    private static string FormatInstances(ImportResult result)
    {
        List<string> lines =
        [
            $"# Imported as {result.Kind} from {result.Address} on {result.Block},",
            $"# block hash {result.Block.Hash}.",
            $"# A parameter that is not listed keeps its default, which is ASSUMED. {Provenance} has further details.",
            .. result.Warnings.Select(warning => $"# WARNING: {warning}"),
            "scenario:",
            "  instances:",
        ];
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
        var instances = result.Instances
            .Select(item => new { item.Name, item.Kind, Parameters = item.Parameters.Items });
        var tables = result.Tables.Select(table => new
        {
            File = table.FileName,
            Sha256 = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(table.Text))),
            Columns = table.Columns.Items,
        });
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
            Instances = instances,
            Tables = tables,
        };
        return JsonSerializer.Serialize(provenance, s_json) + "\n";
    }
}
