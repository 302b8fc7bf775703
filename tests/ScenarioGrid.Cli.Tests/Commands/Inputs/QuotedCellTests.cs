using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Commands.Inputs;

/// <summary>Every format of a campaign gives the same table with quoted cells and a column of awkward notes.</summary>
public sealed class QuotedCellTests : IDisposable
{
    private const string Note = "\"one, \"\"two\"\";\r\nthree\n\"";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("examples/lending", "cap-increase.yaml")]
    [InlineData("examples/bridges", "pause-guardian.yaml")]
    [InlineData("tests/cases/worked/portfolios", "first-trades-in-thin-pool.yaml")]
    [InlineData("tests/cases/worked/margin", "perpetuals-cross-account.yaml")]
    [InlineData("tests/cases/gate/controls", "deep-pool.yaml")]
    [InlineData("tests/cases/options/exchange", "narrow-range.yaml")]
    [InlineData("tests/cases/prices", "two-files.yaml")]
    public void Books_transfers_holdings_perpetuals_ticks_options_and_prices_are_unchanged(string folder, string name)
    {
        var source = Repository.Path(folder.Split('/'));
        foreach (var file in Directory.GetFiles(source, "*", SearchOption.AllDirectories))
        {
            var copy = _folder[Path.GetRelativePath(source, file)];
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        AssertUnchangedByQuotes(_folder[name]);
    }

    [Fact]
    public void Quotes_of_depth_are_unchanged()
    {
        File.WriteAllText(_folder["depth.csv"], "sold,impact\n1e6,0.001\n5e6,0.003\n2e7,0.03\n");
        File.WriteAllText(_folder["c.yaml"], """
            version: 1
            campaign: depth
            paths: 8
            scenario:
              horizon: 6h
              instances:
                eth: {kind: gbm-market}
                venue: {kind: aggregator-venue, market: eth, depth: {file: depth.csv, price: 1 USD}}
            """);

        AssertUnchangedByQuotes(_folder["c.yaml"]);
    }

    private void AssertUnchangedByQuotes(string campaign)
    {
        string[] LoadHashes() =>
            [.. CampaignLoader.Load(campaign, BuiltInComponents.Catalog).Inputs.Select(table => table.Hash)];
        static string Rewrite(string line) => $"{Note},\"{line.Replace(",", "\",\"", StringComparison.Ordinal)}\"";
        var expected = LoadHashes();

        var files = Directory.GetFiles(_folder.Path, "*.csv", SearchOption.AllDirectories);
        foreach (var file in files.Where(path => !File.ReadAllText(path).Contains('"')))
        {
            File.WriteAllLines(file, Array.ConvertAll(File.ReadAllLines(file), Rewrite));
        }

        Assert.NotEmpty(expected);
        Assert.Equal(expected, LoadHashes());
    }
}
