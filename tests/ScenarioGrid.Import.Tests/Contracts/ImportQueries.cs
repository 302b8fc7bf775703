using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Markets;
using ScenarioGrid.Models.Venues;
using ScenarioGrid.Testing;

namespace ScenarioGrid.Import.Tests.Contracts;

/// <summary>Queries on the result of an import, and on the campaign that its files contain.</summary>
internal static class ImportQueries
{
    public static Task<ImportResult> ImportAsync(this FakeNode node, Importer importer) =>
        importer.RunAsync(FakeNode.CreateOptions(node));

    /// <summary>Asserts that an import fails, and returns the message.</summary>
    public static async Task<string> FailAsync(this FakeNode node, Importer importer, ImportFailure expected)
    {
        var error = await Assert.ThrowsAsync<ImportException>(() => node.ImportAsync(importer));
        Assert.True(expected == error.Failure, $"{error.Failure}: {error.Message}");
        return error.Message;
    }

    public static ImportedValue GetParameter(this ImportResult result, string instance, string name) =>
        result.Instances.Single(item => item.Name == instance).Parameters.Items.Single(value => value.Name == name);

    public static ImportedValue GetFact(this ImportResult result, string name) =>
        result.Facts.Items.Single(value => value.Name == name);

    /// <summary>Returns the fields of a table's rows, without the header.</summary>
    public static string[][] GetRows(this ImportResult result, string file) =>
    [
        .. result.Tables.Single(table => table.FileName == file).Text.TrimEnd().Split('\n').Skip(1)
            .Select(line => line.Split(',')),
    ];

    /// <summary>Writes the files and loads the starter campaign, which must have only the import's warnings.
    /// </summary>
    public static Campaign LoadCampaign(this ImportResult result, params string[] overrides)
    {
        using var folder = new TempFolder();
        ImportFiles.Write(ImportFiles.Format(result), folder.Path);
        var campaign = CampaignLoader.Load(folder[ImportFiles.Campaign], BuiltInComponents.Catalog, overrides);
        Assert.Equal(result.Warnings, campaign.Warnings.Select(warning => warning.Message));
        return campaign;
    }

    /// <summary>Loads a pool's campaign without the providers' flows, which would change the depth in the first tick.
    /// </summary>
    public static Campaign LoadPool(this ImportResult result) => result.LoadCampaign("pool.liquiditySpeed=0 /yr");

    /// <summary>Opens the campaign's pool at its market's price, and sends it one order.</summary>
    /// <param name="campaign">A starter campaign for a pool.</param>
    /// <param name="isSale">True to sell base tokens, and false to spend dollars.</param>
    /// <param name="amount">The tokens or dollars.</param>
    /// <returns>The dollars or tokens received.</returns>
    public static double Trade(this Campaign campaign, bool isSale, double amount)
    {
        var market = Create<Market>(campaign, "base");
        new Harness(market).Start();
        var venue = Create<Venue>(campaign, "pool");
        var ports = venue.VenuePorts;
        var harness = new Harness(venue).Set(ports.MarketPrice, market.MarketPrice.Price.Span[0]);
        harness.Set(ports.ChainIsUp, 1).Start().Set(isSale ? ports.Sell : ports.Buy, amount).Step();
        return isSale ? ports.Proceeds.Span[0] : ports.BoughtBase.Span[0];
    }

    private static T Create<T>(Campaign campaign, string name)
        where T : Component
    {
        var instance = campaign.Instances.Single(item => item.Name == name);
        return (T)instance.Kind.Create([.. instance.Values]);
    }
}
