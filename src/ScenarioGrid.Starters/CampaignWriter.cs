using static ScenarioGrid.Engine.Yaml.YamlText;

namespace ScenarioGrid.Starters;

/// <summary>A limit of a generated campaign.</summary>
/// <param name="Subject">The measure with any statistic, such as "lending.badDebt.p95".</param>
/// <param name="Bound">The comparison and the value.</param>
/// <param name="Origin">The comment that says where the value comes from.</param>
internal sealed record StarterLimit(string Subject, string Bound, string Origin)
{
    /// <summary>The limit as a YAML scalar.</summary>
    public string Scalar => Subject.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_' or '*')
        ? $"{Subject} {Bound}"
        : Quote($"{Subject} {Bound}");
}

/// <summary>A fact or a decision without which a generated campaign cannot pass.</summary>
/// <param name="Fact">A noun phrase, such as "the depth of CRV".</param>
/// <param name="Remedy">A sentence that says how to supply it.</param>
internal sealed record MissingFact(string Fact, string Remedy);

/// <summary>The writer of every generated campaign. Each protocol's starter adds lines to its sections.</summary>
/// <remarks>Lines are not indented for their section, and may be comments. An empty section is left out.</remarks>
/// <param name="name">The name of the campaign.</param>
/// <param name="description">Its question.</param>
internal sealed class CampaignWriter(string name, string description)
{
    /// <summary>The comments that say which assumed values matter most.</summary>
    public List<string> Advice { get; } = [];

    public List<MissingFact> Missing { get; } = [];

    public List<string> Includes { get; } = [];

    /// <summary>The number of paths. With fewer than 256, the tail of ES 95 would have about ten or fewer.</summary>
    public int Paths { get; init; } = 256;

    public required string Horizon { get; init; }

    public required string Tick { get; init; }

    public List<string> Instances { get; } = [];

    public List<string> Correlations { get; } = [];

    public List<string> Stress { get; } = [];

    /// <summary>The entries of <c>scenario.cases</c>.</summary>
    public List<string> NamedCases { get; } = [];

    public List<string> Uncertainties { get; } = [];

    /// <summary>The items of <c>uncertainties.cases</c>.</summary>
    public List<string> StressCases { get; } = [];

    public List<string> Assumptions { get; } = [];

    public List<string> Labels { get; } = [];

    /// <summary>The whole sections that state the configurations, such as <c>current</c> and <c>sweep</c>.</summary>
    public List<string> Configurations { get; } = [];

    public List<string> Measures { get; } = [];

    public List<string> Objectives { get; } = [];

    public List<StarterLimit> Limits { get; } = [];

    /// <summary>Adds today's settings and the preset that proposes others, as entries of the form "key: value".
    /// </summary>
    public void AddProposal(IEnumerable<string> current, IEnumerable<string> proposed, string comment = "")
    {
        Configurations.Add($"current: {StarterYaml.FlowMap(current)}{comment}");
        Configurations.AddRange(["presets:", $"  proposal: {StarterYaml.FlowMap(proposed)}"]);
    }

    /// <summary>Adds a limit that accepts a loss. The campaign cannot pass until the user has confirmed it.</summary>
    public void Propose(string subject, string bound, string origin)
    {
        Limits.Add(new StarterLimit(subject, bound, $"PROPOSED: {origin}"));
        Missing.Add(new MissingFact($"your consent to {subject} {bound}", "Accept this limit, or lower it."));
    }

    /// <summary>Returns the YAML.</summary>
    public string Format()
    {
        var uncertainties = Uncertainties.Concat(Nest("cases:", StressCases));
        var lines = FormatHeader().Concat(Nest("scenario:", FormatScenario())).ToList();
        lines.AddRange(
            Nest("uncertainties:  # ASSUMED: stress cases, in which the limits must hold too", uncertainties));
        lines.AddRange(Nest("assumptions:  # other plausible moves", Assumptions));
        lines.AddRange([.. Nest("labels:", Labels), .. Configurations]);
        lines.AddRange([.. Nest("measures:", Measures), .. Nest("objectives:", Objectives)]);
        lines.AddRange(Nest("limits:", Limits.Select(limit => $"- {limit.Scalar}  # {limit.Origin}")));
        return string.Join('\n', lines).ReplaceLineEndings("\n") + "\n";
    }

    private static List<string> Nest(string heading, IEnumerable<string> entries)
    {
        var lines = entries.SelectMany(entry => entry.ReplaceLineEndings("\n").Split('\n')).ToList();
        return lines.Count == 0 ? [] : [heading, .. lines.Select(line => $"  {line}".TrimEnd())];
    }

    private List<string> FormatHeader()
    {
        var missing = Missing.Select(item => $"- {Quote(item.Fact)}  # {item.Remedy}");
        List<string> lines =
        [
            "# yaml-language-server: $schema=./scenariogrid.schema.json",
            "# Replace every value that is marked ASSUMED.",
            .. Advice.Select(line => $"# {line}"),
            "version: 1",
            $"campaign: {name}",
            "draft: true  # Delete this line when the values are your own.",
            .. Nest("missing:  # Settle each of these, then delete its line. Until then nothing passes.", missing),
        ];
        lines.Add("# Reports quote the description as it is. Update it if you change the system or the question.");
        lines.Add($"description: {Quote(description)}");
        lines.AddRange(Includes.Count > 0 ? [$"include: [{string.Join(", ", Includes.Select(Quote))}]"] : []);
        return [.. lines, "seed: 1", FormattableString.Invariant($"paths: {Paths}")];
    }

    private IEnumerable<string> FormatScenario() =>
    [
        $"horizon: {Horizon}", $"tick: {Tick}", .. Nest("instances:", Instances),
        .. Nest("correlations:  # ASSUMED", Correlations), .. Nest("stress:  # ASSUMED", Stress),
        .. Nest("cases:  # Every limit must hold in each case. Delete those that you do not need.", NamedCases),
    ];
}
