using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The content of an event's <c>event.json</c>, whose keys docs/how-to/backtest.md describes.</summary>
public sealed record EventFacts
{
    /// <summary>The name of the file.</summary>
    public const string FileName = "event.json";

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        RespectNullableAnnotations = true,
        AllowDuplicateProperties = false,
    };

    /// <summary>The path of the event's folder.</summary>
    [JsonIgnore]
    public string Folder { get; private init; } = "";

    /// <summary>The path of the file.</summary>
    [JsonIgnore]
    public string FilePath => Path.Combine(Folder, FileName);

    /// <summary>The recorded outcome.</summary>
    public EventOutcome Outcome { get; init; } = new();

    /// <summary>A label that starts with "loss" or "clean", or is "near-miss". It may be null.</summary>
    public string? Kind { get; init; }

    /// <summary>The template whose starter replays the event, or null if the event has its own campaign.</summary>
    public string? Template { get; init; }

    /// <summary>The time at which the prices must start, or null. A time without an offset is in UTC.</summary>
    public DateTime? Start { get; init; }

    /// <summary>The length of the event in hours, or null for the length of its prices.</summary>
    public double? Hours { get; init; }

    /// <summary>The measure that corresponds to the outcome, or null for the lender's bad debt.</summary>
    public string? Measure { get; init; }

    /// <summary>The opening debt in dollars, which an event with its own campaign must state.</summary>
    public double? Debt { get; init; }

    /// <summary>The depths, by price factor.</summary>
    public Dictionary<string, EventDepth> Depth { get; init; } = [];

    /// <summary>The settings of the lender.</summary>
    public Dictionary<string, JsonElement> Lender { get; init; } = [];

    /// <summary>The settings of the oracles, by price factor.</summary>
    public Dictionary<string, Dictionary<string, JsonElement>> Oracle { get; init; } = [];

    /// <summary>All other keys, which a replay does not use.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement> OtherKeys { get; init; } = [];

    internal bool IsNearMiss => Kind == "near-miss";

    /// <summary>Returns true if a folder has the file.</summary>
    public static bool Exists(string folder) => File.Exists(Path.Combine(folder, FileName));

    /// <summary>Reads the file of an event. Returns null after reporting at least one error.</summary>
    public static EventFacts? Read(string folder, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(problems);
        if (!Exists(folder))
        {
            problems.Add(folder, 1, 1, "MISSING_FILE", $"the event has no {FileName} with its bad debt; to score "
                + "liquidations, name a campaign before the events");
            return null;
        }

        var path = Path.Combine(folder, FileName);
        try
        {
            var facts = JsonSerializer.Deserialize<EventFacts>(BoundedFile.ReadAllText(path), Options) ?? new();
            var errors = facts.FindErrors().ToList();
            errors.ForEach(message => problems.Add(path, 1, 1, "EVENT_FACTS", message));
            return errors.Count > 0 ? null : facts with { Folder = folder };
        }
        catch (JsonException e)
        {
            problems.Add(path, (int)(e.LineNumber ?? 0) + 1, 1, "EVENT_FACTS", $"{Diagnostic.Quote(e.Path ?? "$")} is "
                + "invalid JSON, is repeated, or has an unknown key or the wrong type; see docs/how-to/backtest.md");
            return null;
        }
    }

    internal bool KindStartsWith(string prefix) => Kind?.StartsWith(prefix, StringComparison.Ordinal) == true;

    private static bool IsPositiveOrAbsent(double? value) => value is null or (> 0 and <= double.MaxValue);

    private IEnumerable<string> FindErrors()
    {
        if (Outcome is not { BadDebt: >= 0 and <= double.MaxValue, Liquidated: null or >= 0 })
        {
            yield return "give outcome.badDebt, and optionally outcome.liquidated, as dollars of at least 0";
        }

        if (!(Kind is null || IsNearMiss || KindStartsWith("loss") || KindStartsWith("clean")))
        {
            yield return "kind must start with 'loss' or 'clean', or be 'near-miss'";
        }

        if (KindStartsWith("loss") && Outcome is { IsUpperBound: true } or { BadDebt: 0 })
        {
            yield return "a loss needs a bad debt above 0 that is not an upper bound; correct it, or remove kind";
        }

        if (!IsPositiveOrAbsent(Hours) || !IsPositiveOrAbsent(Debt))
        {
            yield return "hours and debt must be above 0";
        }

        if (Depth.Values.Any(depth => depth is null or { At2: null, Quotes: null } || !IsPositiveOrAbsent(depth.At2)))
        {
            yield return "each entry of depth needs at2 above 0, or quotes";
        }

        if (Oracle.Values.Any(settings => settings is null))
        {
            yield return "each entry of oracle must be an object of settings";
        }
    }
}

/// <summary>The recorded outcome of an event.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record EventOutcome
{
    /// <summary>The bad debt in dollars.</summary>
    public double BadDebt { get; init; } = double.NaN;

    /// <summary>Whether the real bad debt may have been any smaller amount.</summary>
    public bool IsUpperBound { get; init; }

    /// <summary>The debt that was liquidated in dollars, or null if it is unknown.</summary>
    public double? Liquidated { get; init; }
}

/// <summary>The depth of a price factor during an event.</summary>
/// <param name="At2">The depth at 2 % in dollars, or null.</param>
/// <param name="Quotes">The token whose sales for USDC in <c>quotes.csv</c> give the venue's depth, or null.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record EventDepth(double? At2, string? Quotes);
