using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>
/// The decision memo of a run, as formatted text. The terminal, <c>summary.md</c> and the report only lay it out.
/// </summary>
/// <remarks>All text is plain and may contain names from the campaign file, so every layout must escape it.</remarks>
public sealed record DecisionMemo
{
    /// <summary>The name, without extension, of the chart's image files in the run folder.</summary>
    public const string ChartFileName = "chart";

    /// <summary>The status of the run, which is that of the current configuration if there is one.</summary>
    public required RunStatus Status { get; init; }

    /// <summary>The action as a heading, such as "No change required".</summary>
    public required string Title { get; init; }

    /// <summary>The size of the run, such as "30 configurations, 512 paths, horizon 25 h".</summary>
    public required string Scope { get; init; }

    /// <summary>The reasons for the title, in at most three sentences.</summary>
    public required IReadOnlyList<string> Verdict { get; init; }

    /// <summary>The paths that would settle the status or the recommendation, or null if none are needed.</summary>
    public MemoNote? MorePaths { get; init; }

    /// <summary>The warnings that qualify the verdict, most important first. They belong directly below it.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>A note for each pegged collateral, most fragile first. They follow the warnings.</summary>
    public IReadOnlyList<MemoNote> Pegs { get; init; } = [];

    /// <summary>The current and the recommended value of each parameter, and the cost of changing.</summary>
    public MemoBlock Parameters { get; init; } = MemoBlock.Empty;

    /// <summary>The limits and objectives in the current and the recommended configuration.</summary>
    /// <remarks>The chart follows this block.</remarks>
    public MemoBlock Impact { get; init; } = MemoBlock.Empty;

    /// <summary>Other configurations, each with its verdict, gain and cost of change.</summary>
    public MemoBlock Options { get; init; } = MemoBlock.Empty;

    /// <summary>The stress cases, settings and attacks that breach a limit, and what was not tested.</summary>
    public MemoBlock Failures { get; init; } = MemoBlock.Empty;

    /// <summary>The origins of the inputs and the assumed inputs with the largest effect.</summary>
    public MemoBlock Assumptions { get; init; } = MemoBlock.Empty;

    /// <summary>The method, in five notes.</summary>
    public MemoBlock Method { get; init; } = MemoBlock.Empty;

    /// <summary>The commands that reproduce the run.</summary>
    public MemoBlock Reproduction { get; init; } = MemoBlock.Empty;

    /// <summary>The findings that no block covers. They belong in the appendix.</summary>
    public IReadOnlyList<string> OtherFindings { get; init; } = [];

    /// <summary>The blocks between the verdict and the chart, without empty ones.</summary>
    public IEnumerable<MemoBlock> BlocksBeforeChart => new[] { Parameters, Impact }.Where(block => !block.IsEmpty);

    /// <summary>The blocks between the chart and the appendix, without empty ones.</summary>
    public IEnumerable<MemoBlock> BlocksAfterChart =>
        new[] { Options, Failures, Assumptions, Method, Reproduction }.Where(block => !block.IsEmpty);

    /// <summary>Creates the memo of a run.</summary>
    /// <param name="data">The run.</param>
    /// <param name="runFolder">
    /// The path of the run folder for use in commands. Without it, the memo does not depend on the machine, and its
    /// commands run in the run folder.
    /// </param>
    public static DecisionMemo Create(ReportData data, string? runFolder = null)
    {
        var context = new MemoContext(data, runFolder);
        var verdict = new MemoVerdict(context);
        var morePaths = MorePathsNote.FindDecisive(context);
        var reproduction = MethodBlock.CreateReproduction(context);
        if (morePaths is null && MorePathsNote.FindOther(context) is { } note)
        {
            reproduction = reproduction with { Notes = [.. reproduction.Notes, note] };
        }

        return new DecisionMemo
        {
            Status = context.Status,
            Title = verdict.GetTitle(),
            Scope = MethodBlock.GetScope(context),
            Verdict = verdict.GetSentences(),
            MorePaths = morePaths,
            Warnings = MemoWarnings.GetWarnings(context),
            Pegs = [.. PegText.Describe(data.Campaign).Select(text => new MemoNote("Peg failure", text))],
            Parameters = ParametersBlock.Create(context),
            Impact = new ImpactBlock(context).Create(),
            Options = OptionsBlock.Create(context),
            Failures = new FailuresBlock(context).Create(),
            Assumptions = AssumptionsBlock.Create(context),
            Method = MethodBlock.Create(context),
            Reproduction = reproduction,
            OtherFindings = MemoWarnings.GetOtherFindings(context),
        };
    }
}
