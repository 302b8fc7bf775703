using System.Text.Json;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The starter for an event's book, with the event's facts and with markets that replay prices.</summary>
/// <param name="facts">The event's file.</param>
/// <param name="opening">The event's book and prices.</param>
public sealed class EventStarter(EventFacts facts, RecordedEvent opening)
{
    /// <summary>The longest tick that auctions support. A replay has no shocks around which ticks shrink.</summary>
    private const string Tick = "scenario.tick=1m";

    /// <summary>The overrides that remove the starter's stress and its question.</summary>
    private static readonly string[] Removals =
    [
        "scenario.stress=[]", "scenario.correlations=[]", "sweep={}", "current=", "change={}", "uncertainties={}",
        "assumptions={}", "labels={}", "objectives={}", "limits=[]", "missing=[]",
        "description=The replay of a recorded event.",
    ];

    /// <summary>The instances that receive the book and the prices.</summary>
    public ReplayTargets Targets =>
        new(null, [.. opening.Prices.Select(prices => $"{prices.Factor}={GetMarket(prices)}")]);

    /// <summary>The overrides with which to bind the text.</summary>
    public IReadOnlyList<string> Overrides =>
    [
        .. Removals, Tick, $"campaign={facts.Template}", .. opening.Prices.SelectMany(FormatFactor),
        .. facts.Lender.Select(setting => $"lending.{setting.Key}={Format(setting.Value)}"),
    ];

    /// <summary>Returns the text of the starter, or null after reporting an error.</summary>
    public string? CreateText(LendingProtocol protocol, DiagnosticBag problems)
    {
        var files = new StarterFiles(FindFile("positions"), FindFile("assets"), null)
        {
            Options = new PositionFileOptions { AcceptUnderwater = true },
        };
        var question = new StarterQuestion(protocol)
        {
            Depths = facts.Depth.ToDictionary(pair => pair.Key, pair => ConvertDepth(pair.Value)),
        };
        return StarterCampaign.Create(opening.Book, files, null, problems, question);
    }

    private static string GetMarket(FactorPrices prices) => InstanceNames.Derive(prices.Factor);

    private static string Format(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? value.GetString()! : JsonSerializer.Serialize(value);

    private string FindFile(string name) =>
        Path.GetFileName(EventReader.FindAll(facts.Folder, name).FirstOrDefault($"{name}.csv"));

    private StarterDepth ConvertDepth(EventDepth depth) => depth.Quotes is { } token
        ? new StarterDepth { File = FindFile("quotes"), Pair = (token, "USDC") }
        : new StarterDepth { At2Percent = depth.At2!.Value };

    private IEnumerable<string> FormatFactor(FactorPrices prices)
    {
        var market = GetMarket(prices);
        yield return $"scenario.instances.{market}="
            + $"{{kind: replay-market, spot: {StarterYaml.ExactDollars(prices.Spot)}}}";

        // Another kind of oracle does not have the parameters of the starter's feed.
        var oracle = facts.Oracle.GetValueOrDefault(prices.Factor, []);
        if (oracle.ContainsKey("kind"))
        {
            yield return $"{market}-feed={{market: {market}}}";
        }

        foreach (var (key, value) in oracle)
        {
            yield return $"{market}-feed.{key}={Format(value)}";
        }
    }
}
