using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>Writes the files of an import and reads them as the other commands do.</summary>
internal static class ImportedBook
{
    public static PositionBook Read(ImportResult result)
    {
        using var folder = new TempFolder();
        ImportFiles.Write(ImportFiles.Format(result), folder.Path);
        var problems = new DiagnosticBag();
        var modes = File.Exists(folder["modes.csv"]) ? folder["modes.csv"] : null;
        var options = new PositionFileOptions { ModesPath = modes };
        var book = PositionFiles.Read(folder["positions.csv"], folder["assets.csv"], options, problems);
        Assert.True(book is not null, problems.ToString());
        return book;
    }

    public static Campaign LoadCampaign(ImportResult result, params string[] overrides)
    {
        using var folder = new TempFolder();
        ImportFiles.Write(ImportFiles.Format(result), folder.Path);
        return CampaignLoader.Load(folder[ImportFiles.Campaign], BuiltInComponents.Catalog, overrides);
    }
}
