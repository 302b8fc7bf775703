using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Starters.Perpetuals;
using ScenarioGrid.Testing.Relations;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>The relations of the gate, on the starter for an exchange's book.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class ExchangeStarterTests : IDisposable
{
    private static readonly string Cases = Path.Combine(Corpus.Root, "tests", "cases", "perpetuals", "small");

    /// <summary>The relations for which the starter has no variant.</summary>
    private static readonly Relation[] Inapplicable =
        [Relation.ScaleMoney, Relation.Split, Relation.EndBeforeLoss, Relation.RaiseHazards];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public Task The_starter_obeys_every_relation_that_applies_to_it() =>
        StarterRelations.AssertHoldAsync(Load("btc-move.size=-60 %"), Load("btc-move.size=-1 %"), Inapplicable);

    /// <summary>Loads the starter without its stress cases.</summary>
    private Campaign Load(string crash)
    {
        var positions = Path.Combine(Cases, "positions.csv");
        var markets = Path.Combine(Cases, "markets.csv");
        var options = new PerpetualFileOptions { Markets = (markets, markets) };
        var book = PerpetualFile.Read(positions, positions, options, new DiagnosticBag())!.Book;
        var files = new StarterFiles(positions, markets, Markets: null);
        var path = Path.Combine(_folder.FullName, "campaign.yaml");
        var starter = new ExchangeStarter(book, proposal: null, files, new Dictionary<string, StarterDepth>());
        File.WriteAllText(path, starter.Format());
        string[] settings = [crash, "btc-move.fall=2m", "draft=false", "uncertainties={}", "paths=96"];
        return CampaignLoader.Load(path, BuiltInComponents.Catalog, settings, Cases);
    }
}
