using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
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

    /// <summary>The largest number of caveats outside the appendix.</summary>
    public const int MaxCaveats = 3;

    /// <summary>The largest number of words in the status, the title and the verdict together.</summary>
    public const int MaxHeadlineWords = 50;

    /// <summary>The largest number of words in a memo on a proposal, besides its first screen, tables and appendix.
    /// </summary>
    public const int MaxPostWords = 450;

    /// <summary>The status of the run.</summary>
    public required RunStatus Status { get; init; }

    /// <summary>True if the status describes a proposal, whose change is then the title.</summary>
    public bool JudgesProposal { get; init; }

    /// <summary>The status as it precedes the title, with its symbol.</summary>
    public string Label => IsRemedy ? "\u2717 Fails today" : VerdictText.Label(Status, JudgesProposal);

    /// <summary>The action as a heading, such as "No change required".</summary>
    public required string Title { get; init; }

    /// <summary>The size of the run, such as "30 configurations, 512 paths, horizon 25 h".</summary>
    public required string Scope { get; init; }

    /// <summary>The reasons for the title, in a few sentences.</summary>
    public required IReadOnlyList<Note> Verdict { get; init; }

    /// <summary>The paths that would settle the status or the recommendation, or null if none are needed.</summary>
    public MemoNote? MorePaths { get; init; }

    /// <summary>The caveats with the largest effect on the answer.</summary>
    public IReadOnlyList<Note> Caveats { get; init; } = [];

    /// <summary>The largest losses that no limit covers, or null if there are none.</summary>
    public MemoNote? UncoveredLoss { get; init; }

    /// <summary>The current and the recommended value of each parameter, and the cost of changing.</summary>
    public MemoBlock Parameters { get; init; } = MemoBlock.Empty;

    /// <summary>The limits and objectives in the current and the recommended configuration.</summary>
    /// <remarks>The chart follows this block.</remarks>
    public MemoBlock Impact { get; init; } = MemoBlock.Empty;

    /// <summary>The instances with the largest losses if several lose, and the victims of thefts.</summary>
    public MemoBlock Losses { get; init; } = MemoBlock.Empty;

    /// <summary>The attack routes, including those that the scenario does not stage.</summary>
    public MemoBlock Routes { get; init; } = MemoBlock.Empty;

    /// <summary>The exact figures that have one row per subject, such as the weights and trades of a fund.</summary>
    public MemoBlock Subjects { get; init; } = MemoBlock.Empty;

    /// <summary>The exact figures of the instances that have no book.</summary>
    public MemoBlock InstanceFigures { get; init; } = MemoBlock.Empty;

    /// <summary>Other configurations, each with its verdict, gain and cost of change.</summary>
    public MemoBlock Options { get; init; } = MemoBlock.Empty;

    /// <summary>The stress cases and attacks that breach a limit.</summary>
    public MemoBlock Failures { get; init; } = MemoBlock.Empty;

    /// <summary>The origins of the inputs and the assumed inputs with the largest effect.</summary>
    public MemoBlock Assumptions { get; init; } = MemoBlock.Empty;

    /// <summary>The method, in four notes.</summary>
    public MemoBlock Method { get; init; } = MemoBlock.Empty;

    /// <summary>The commands that reproduce the run.</summary>
    public MemoBlock Reproduction { get; init; } = MemoBlock.Empty;

    /// <summary>The sentences of the verdict and the caveats for which the memo has no room.</summary>
    public IReadOnlyList<string> Appendix { get; init; } = [];

    /// <summary>The description of the campaign. It is empty if it has moved to the appendix.</summary>
    public string Description { get; init; } = "";

    /// <summary>True for the memo on a proposal, which starts with exact figures and ends with the caveats.</summary>
    public bool IsPost { get; init; }

    /// <summary>The effects of a proposal that the verdict does not state.</summary>
    public IReadOnlyList<Note> Effects { get; init; } = [];

    /// <summary>The exact figures, holders and liquidity of the assets that a proposal changes.</summary>
    public IReadOnlyList<MemoBlock> ExactFigures { get; init; } = [];

    /// <summary>The exact figures of all but the most affected lender, for the appendix.</summary>
    public IReadOnlyList<MemoBlock> OtherLenders { get; init; } = [];

    /// <summary>The scenario, the key figures, the map and the options, which follow the title.</summary>
    public FirstScreen Screen { get; init; } = FirstScreen.Empty;

    /// <summary>The blocks between the verdict and the chart, without empty ones.</summary>
    public IEnumerable<MemoBlock> BlocksBeforeChart =>
        Keep(IsPost ? [.. ExactFigures, ShownImpact, Subjects] : [Parameters, Impact, Subjects]);

    /// <summary>The blocks between the chart and the appendix, without empty ones.</summary>
    public IEnumerable<MemoBlock> BlocksAfterChart =>
        Keep([Losses, Routes, InstanceFigures, .. IsPost ? [Parameters] : Evidence]);

    /// <summary>The blocks with which the appendix starts, without empty ones.</summary>
    public IEnumerable<MemoBlock> AppendixBlocks => Keep(IsPost ? [FoldedImpact, .. Evidence, .. OtherLenders] : []);

    /// <summary>True if <see cref="Impact"/> is in the appendix, because the proposal does not affect it.</summary>
    internal bool FoldsSimulation { get; init; }

    /// <summary>True if the campaign still has placeholders.</summary>
    public bool IsDraft { get; init; }

    /// <summary>True if the current configuration fails, and the title is the change that repairs it.</summary>
    internal bool IsRemedy { get; init; }

    /// <summary>True if the title names a change, and so replaces the campaign's name as the heading.</summary>
    internal bool IsTitledByChange => IsPost && JudgesProposal;

    private MemoBlock ShownImpact => FoldsSimulation ? MemoBlock.Empty : Impact;

    private MemoBlock FoldedImpact => FoldsSimulation ? Impact : MemoBlock.Empty;

    private MemoBlock[] Evidence => [Options, Failures, Assumptions, Method, Reproduction];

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

        var change = ProposedChange.Find(context);
        var post = change is null ? null : new ProposalPost(context, change);
        List<MemoNote> notes = [.. post?.GetCaveats() ?? []];
        MemoBlock TakeCaveats(MemoBlock block)
        {
            notes.AddRange(block.Notes);
            return block with { Notes = [.. block.Notes.Where(n => n.Rank is null)] };
        }

        var memo = new DecisionMemo
        {
            Status = context.Status,
            JudgesProposal = context.Data.Assessment.JudgesProposal,
            IsRemedy = context is { Status: RunStatus.Fail, RecommendsChange: true, Current: not null }
                && !context.Data.Assessment.JudgesProposal,
            IsDraft = context.Campaign.IsDraft,
            Title = verdict.GetTitle(),
            Scope = MethodBlock.GetScope(context),
            Verdict = UnboundedFigures.AddRemedy(context, verdict.GetSentences()),
            MorePaths = morePaths,
            UncoveredLoss = DescribeUncoveredLosses(context),
            Parameters = TakeCaveats(ParametersBlock.Create(context)),
            Impact = TakeCaveats(new ImpactBlock(context).Create()),
            Options = TakeCaveats(OptionsBlock.Create(context)),
            Failures = TakeCaveats(new FailuresBlock(context).Create()),
            Assumptions = TakeCaveats(AssumptionsBlock.Create(context)),
            Method = TakeCaveats(MethodBlock.Create(context)),
            Reproduction = reproduction,
            Description = context.Data.Description.Trim(),
        };
        memo = post is { FoldsSimulation: true } ? memo : memo with { Losses = new LossesBlock(context).Create() };

        var caveats = MemoCaveats.Rank(context, notes);
        var lowestRank = change is { ChangesOnlyRates: true } ? CaveatRank.Status : CaveatRank.Scope;
        var shown = Math.Min(MaxCaveats, caveats.Count(caveat => caveat.Rank <= lowestRank));
        var ranked = caveats.ConvertAll(caveat => caveat.Note);
        var others = ranked[shown..].ConvertAll(caveat => caveat.ToString());
        memo = (memo with { Caveats = ranked[..shown], Appendix = others }).FitHeadline();
        memo = memo.AddExposure(context, isPost: post is not null);
        memo = post?.Arrange(memo) ?? memo;
        return memo with { Screen = FirstScreen.Create(context, memo) };
    }

    /// <summary>Moves the text that exceeds <see cref="MaxHeadlineWords"/> to the appendix.</summary>
    /// <remarks>The title and the first sentence are shortened if necessary. Other sentences move as a whole.
    /// Those about a proposal move to <see cref="Effects"/> instead.</remarks>
    internal DecisionMemo FitHeadline()
    {
        var title = Prose.Shorten(Title, MaxHeadlineWords * 3 / 5);
        var room = MaxHeadlineWords - Prose.GetWords($"{Label} {title}").Length;
        List<Note> kept = [];
        foreach (var note in Verdict)
        {
            var words = Prose.GetWords(note.ToString()).Length;
            if (words <= room || kept.Count == 0)
            {
                kept.Add(words <= room ? note : new Note(Prose.Shorten(note.Text, room)));
                room -= words;
            }
        }

        Note[] effects = JudgesProposal ? [.. Verdict.Skip(1).Except(kept)] : [];
        var moved = Verdict.Prepend(new Note(Title)).Except([new Note(title), .. kept, .. effects]);
        string[] appendix = [.. moved.Select(note => note.ToString()), .. Appendix];
        return this with { Title = title, Verdict = kept, Effects = effects, Appendix = appendix };
    }

    /// <summary>Returns the memo for the readers of a forum, with all advice on the tool in its appendix.</summary>
    internal DecisionMemo MoveAdviceToAppendix()
    {
        static Note[] RemoveAdvice(IEnumerable<Note> notes) =>
            [.. notes.Where(note => note.Text.Length > 0).Select(note => new Note(note.Text))];

        var advised = Verdict.Concat(Effects).Concat(Caveats).Where(note => note.Advice.Length > 0);
        string[] appendix = [.. advised.Select(note => note.ToString()), .. Appendix];
        MemoNote[] morePaths = MorePaths is null ? [] : [MorePaths];
        return this with
        {
            Verdict = RemoveAdvice(Verdict),
            Effects = RemoveAdvice(Effects),
            Caveats = RemoveAdvice(Caveats),
            MorePaths = null,
            Reproduction = Reproduction with { Notes = [.. Reproduction.Notes, .. morePaths] },
            Appendix = appendix,
        };
    }

    /// <summary>Adds the routes and figures. A post has few words, so their details move to its appendix.</summary>
    private DecisionMemo AddExposure(MemoContext context, bool isPost)
    {
        var configurations = ProposalSummary.GetComparedCells(context)
            .Select(cell => (context.GetRole(cell), context.Data.GetExposure(cell))).ToList();
        var routes = RoutesBlock.Create(configurations);
        var figures = FiguresBlock.Create(configurations);
        var subjects = SubjectsBlock.Create(configurations);
        if (!isPost)
        {
            return this with { Routes = routes, InstanceFigures = figures, Subjects = subjects };
        }

        MemoNote[] notes = [.. routes.Notes.Skip(1), .. subjects.Notes, .. figures.Notes];
        var details = notes.Select(note => $"{note.Label}: {note.Text}");
        return this with
        {
            Routes = routes with { Notes = [.. routes.Notes.Take(1)] },
            InstanceFigures = figures with { Notes = [] },
            Subjects = subjects with { Notes = [] },
            Appendix = [.. Appendix, .. details],
        };
    }

    private static IEnumerable<MemoBlock> Keep(MemoBlock[] blocks) => blocks.Where(block => !block.IsEmpty);

    /// <summary>Describes the largest uncovered loss of each of the two parties that lose most.</summary>
    private static MemoNote? DescribeUncoveredLosses(MemoContext context)
    {
        string GetLabel(UncoveredLoss loss) =>
            MeasureLabels.Get(context.Campaign, context.Campaign.IndexOfMeasure(loss.Measure.Name));
        var proposal = ProposalSummary.Find(context);
        var all = proposal is null
            ? context.Data.UncoveredLosses
            : Analysis.Assessment.UncoveredLoss.Find(context.Data.Plan, context.Data, proposal);
        var losses = all.DistinctBy(loss => loss.Bearer).Take(2).Select(loss =>
            $"{Figures.FormatDollars(loss.ExpectedShortfall)} for {loss.Bearer} ({GetLabel(loss)})").ToList();
        var owner = proposal is null && context.Cells is [_, var reported] ? $" of {context.Name(reported)}" : "";
        var text = $"{Prose.List(losses)}. This is the mean of the worst 1 % of paths in the tested scenario{owner}.";
        return losses.Count == 0 ? null : new MemoNote("No limit covers", text);
    }
}
