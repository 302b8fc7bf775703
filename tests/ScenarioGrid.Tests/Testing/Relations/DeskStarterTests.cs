using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Starters.Options;
using ScenarioGrid.Testing.Relations;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>The relations of the gate, on one configuration of the starter for an options desk.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class DeskStarterTests : IDisposable
{
    private static readonly string Cases = Path.Combine(Corpus.Root, "tests", "cases", "options");

    /// <summary>The relations for which the starter has no variant.</summary>
    private static readonly Relation[] Inapplicable =
        [Relation.ScaleMoney, Relation.Split, Relation.EndBeforeLoss, Relation.AddTinyCut, Relation.RaiseHazards];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public Task The_starter_obeys_every_relation_that_applies_to_it() =>
        StarterRelations.AssertHoldAsync(Load("crash.size=-40 %"), Load("crash.size=-1 %"), Inapplicable);

    /// <summary>Loads the starter's scenario and limit with a daily hedge, without its sweep and its stress cases.
    /// </summary>
    private Campaign Load(string crash)
    {
        var positions = Path.Combine(Cases, "desk.csv");
        var quotes = Path.Combine(Cases, "quotes.csv");
        var book = DeskReader.Read(positions, quotes, hasOneUnderlying: true, new DiagnosticBag())!;
        var text = DeskStarter.Create(new DeskFiles(book, positions, quotes), DeskValuation.ComputeValue);
        var scenario = text[..text.IndexOf("current:", StringComparison.Ordinal)];
        var limits = text[text.IndexOf("limits:", StringComparison.Ordinal)..];
        var path = Path.Combine(_folder.FullName, "campaign.yaml");
        File.WriteAllText(path, scenario + limits);
        string[] settings = [crash, "draft=false", "hedger.interval=1d", "paths=96", "uncertainties={}", "labels={}"];
        return CampaignLoader.Load(path, BuiltInComponents.Catalog, settings, Cases);
    }
}
