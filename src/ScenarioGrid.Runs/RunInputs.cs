using System.IO.Enumeration;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>The inputs in a run folder: the campaign file and its tables of input data.</summary>
internal static class RunInputs
{
    private const string CampaignFileName = "campaign.yaml";

    /// <summary>Writes a campaign and its tables into a folder.</summary>
    public static void Write(string path, Campaign campaign)
    {
        var text = Encoding.UTF8.GetBytes(campaign.Text);
        AtomicFile.Write(Path.Combine(path, CampaignFileName), stream => stream.Write(text));
        foreach (var table in campaign.Tables.All)
        {
            var folder = Directory.CreateDirectory(Path.Combine(path, TableSet.FolderName));
            AtomicFile.Write(Path.Combine(folder.FullName, table.Hash), stream => stream.Write(table.Bytes.Span));
        }
    }

    /// <summary>Reads and verifies the campaign of a run, with its tables.</summary>
    /// <param name="path">The run folder.</param>
    /// <param name="inputHash">The hash that the campaign file had when the run started.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <exception cref="RunFolderException">An input is missing, changed or invalid, or the folder contains a link.
    /// </exception>
    public static Campaign Read(string path, string inputHash, ComponentCatalog catalog)
    {
        RejectLinks(path);
        var file = Path.Combine(path, CampaignFileName);
        if (!File.Exists(file))
        {
            throw new RunFolderException($"{path} has no campaign.yaml; start the campaign again into a new folder");
        }

        var bytes = ReadCampaignFile(file);
        if (RunFolder.ComputeInputHash(bytes) != inputHash)
        {
            throw new RunFolderException($"{file} was changed after the run started; restore it, or start a new run");
        }

        var diagnostics = new DiagnosticBag();
        return CampaignFile.Read(file, bytes, catalog, diagnostics, ReadTables(path, bytes))
            ?? throw new RunFolderException(diagnostics.Sorted()[0].ToString());
    }

    private static byte[] ReadCampaignFile(string file)
    {
        try
        {
            return BoundedFile.ReadAllBytes(file, SpecText.MaxBytes);
        }
        catch (IOException e)
        {
            throw new RunFolderException(e.Message);
        }
    }

    private static TableSet ReadTables(string path, byte[] campaignText)
    {
        try
        {
            return TableSet.Read(path, TableReferences.Find(Encoding.UTF8.GetString(campaignText)));
        }
        catch (TableException e)
        {
            throw new RunFolderException(e.Message);
        }
    }

    /// <summary>Rejects a folder that contains a symbolic link. A run may come from another person, and a link would
    /// let commands and pages read or write files outside it. The folder itself may be a link.</summary>
    private static void RejectLinks(string path)
    {
        var options = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = 0 };
        var entries = new FileSystemEnumerable<string>(
            path, (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = (ref entry) => entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
        if (entries.FirstOrDefault() is { } link)
        {
            throw new RunFolderException($"{link} is a symbolic link; replace it with a copy, or remove it");
        }
    }
}
