using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>The inputs of a run: the campaign file and its tables of input data.</summary>
/// <param name="Name">The name of the file in messages.</param>
/// <param name="Text">The text of the campaign file.</param>
/// <param name="Tables">The tables that it refers to.</param>
public sealed record RunInputs(string Name, string Text, TableSet Tables)
{
    /// <summary>Binds the campaign with the kinds of this process.</summary>
    /// <exception cref="RunFolderException">The campaign is invalid.</exception>
    public Campaign Bind(ComponentCatalog catalog)
    {
        var diagnostics = new DiagnosticBag();
        return CampaignFile.Read(Name, Encoding.UTF8.GetBytes(Text), catalog, diagnostics, Tables)
            ?? throw new RunFolderException(diagnostics.Sorted()[0].ToString());
    }

    internal static RunInputs From(Campaign campaign) => new(campaign.Name, campaign.Text, campaign.Tables);

    /// <summary>Reads and verifies the inputs in a run folder.</summary>
    /// <param name="path">The run folder.</param>
    /// <param name="inputHash">The hash that the campaign file had when the run started.</param>
    /// <exception cref="RunFolderException">An input is missing or was changed.</exception>
    internal static RunInputs Read(string path, string inputHash)
    {
        var text = ReadText(path, inputHash);
        try
        {
            var tables = TableSet.Read(path, TableReferences.Find(text));
            return new RunInputs(Path.Combine(path, RunLayout.Campaign), text, tables);
        }
        catch (TableException e)
        {
            throw new RunFolderException(e.Message);
        }
    }

    /// <summary>Reads and verifies the campaign file alone, like <see cref="Read"/>.</summary>
    internal static string ReadText(string path, string inputHash)
    {
        var file = Path.Combine(path, RunLayout.Campaign);
        if (!File.Exists(file))
        {
            throw new RunFolderException($"{path} has no campaign.yaml; start the campaign again into a new folder");
        }

        try
        {
            var bytes = BoundedFile.ReadAllBytes(file, SpecText.MaxBytes);
            return RunFolder.ComputeInputHash(bytes) == inputHash
                ? Encoding.UTF8.GetString(bytes)
                : throw new RunFolderException(
                    $"{file} was changed after the run started; restore it, or start a new run");
        }
        catch (IOException e)
        {
            throw new RunFolderException(e.Message);
        }
    }

    /// <summary>Writes the campaign and its tables into a folder.</summary>
    internal void Write(string path)
    {
        var text = Encoding.UTF8.GetBytes(Text);
        AtomicFile.Write(Path.Combine(path, RunLayout.Campaign), stream => stream.Write(text));
        foreach (var table in Tables.All)
        {
            var folder = Directory.CreateDirectory(Path.Combine(path, TableSet.FolderName));
            AtomicFile.Write(Path.Combine(folder.FullName, table.Hash), stream => stream.Write(table.Bytes.Span));
        }
    }
}
