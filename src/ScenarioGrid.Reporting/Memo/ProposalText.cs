using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The parts of a headline that name a proposal's changes and their effect.</summary>
internal sealed class ProposalText
{
    /// <summary>The number of changes that a title states with their values.</summary>
    private const int MaxDetailedChanges = 2;

    /// <summary>The relative difference up to which a limited figure counts as about the same.</summary>
    private const double SameRiskTolerance = 0.01;

    private readonly MemoContext _context;

    private ProposalText(MemoContext context, EvaluatedCell proposal)
    {
        _context = context;
        Cell = proposal;
        var current = context.Current ?? proposal;
        var plan = new ScenarioPlan(context.Campaign);
        var books = BookComparison.Find(plan, current.Settings, proposal.Settings).ToList();
        var comparisons = books.ConvertAll(book => book.Comparison);
        var summaries = comparisons.ConvertAll(ChangeSummary.Create);

        bool ChangesBook(int axis)
        {
            double[] alone = [.. current.Settings.Select((value, i) => i == axis ? proposal.Settings[i] : value)];
            return summaries.Count > 0 && BookComparison.Find(plan, current.Settings, alone).Any();
        }

        // The title names the change of a group once, instead of repeating it for every member.
        var changed = MemoContext.GetDifferences(proposal, current).ToList();
        var hasGroup = changed.Exists(axis => context.Data.Axes[axis].IsGroup);
        var others = changed.FindAll(axis => !ChangesBook(axis));
        var described = hasGroup ? changed : others;
        string Describe(int axis) => described.Count > MaxDetailedChanges
            ? $"{context.NameParameter(axis)} to {context.FormatSetting(axis, proposal.Settings[axis])}"
            : $"{context.NameParameter(axis)} from {context.FormatSetting(axis, current.Settings[axis])} "
                + $"to {context.FormatSetting(axis, proposal.Settings[axis])}";
        var changes = (hasGroup ? [] : summaries).Select(summary => summary.Title).Concat(described.Select(Describe));
        Title = Prose.List(changes.DefaultIfEmpty("the proposal"));

        var cost = context.HasChangeCost(proposal)
            ? $"The change makes {context.FormatChangeCost(proposal)} liquidatable at once."
            : null;
        var changesRates = comparisons.SelectMany(comparison => comparison.Changes)
            .All(change => change.Setting is { IsRate: true } or { Term: BookTerm.ReserveFactor });
        LeavesLimitsUnchanged = changesRates && others.Count == 0
            && current.Limits.Length == proposal.Limits.Length && current.Limits.Zip(proposal.Limits).All(AreAlike);
        var effects = books.Zip(summaries).SelectMany(
            pair => pair.Second.Sentences, (pair, text) => books.Count == 1 ? text : $"{pair.First.Lender}: {text}");
        var total = books.Count > 1 ? cost ?? DescribeTotalCredit(comparisons) : null;
        MainEffect = total ?? effects.FirstOrDefault() ?? cost;
    }

    /// <summary>The proposal.</summary>
    public EvaluatedCell Cell { get; }

    /// <summary>The changes, such as "wstETH supply cap from 300,000 to 450,000".</summary>
    public string Title { get; }

    /// <summary>The sentence with the main exact figure, or null if there is none.</summary>
    public string? MainEffect { get; }

    /// <summary>True if only rates change, and every limit has about the same result as today.</summary>
    public bool LeavesLimitsUnchanged { get; }

    /// <summary>Returns the text, or null if the run judges no proposal.</summary>
    public static ProposalText? Create(MemoContext context) =>
        context is { IsUnreliable: false, Data.Recommendation: { IsProposal: true, Cell: var proposal } }
            ? new ProposalText(context, proposal)
            : null;

    /// <summary>Returns two sentences for each reason why changes are not tested: the reason and the remedy.</summary>
    public static IEnumerable<Note> DescribeUntested(MemoContext context, EvaluatedCell cell) =>
        (cell.Change?.Untested ?? []).GroupBy(change => change.Reason)
        .SelectMany(same => DescribeUntested(context, same.Key, [.. same.Where(change => change.Axis is not null)]));

    /// <summary>States that the proposal lowers the risk, and why it is still not shown to meet the limits.</summary>
    public string DescribeReduction()
    {
        var campaign = _context.Campaign;
        var limit = campaign.Limits.Count == 1 ? "the limit" : "a limit";
        var cases = Cell.StressCases.Select(result => result.Limits).Append(Cell.Limits);
        var breached = campaign.Limits.Where((_, index) => cases.Any(limits => limits[index].Verdict == Verdict.Fail));
        var areLosses = breached.Select(spec => campaign.Measures[spec.Measure])
            .All(measure => measure is { Figure: null, Port.HasExposure: true });
        var rest = Cell switch
        {
            { Change.HasOnlyExistingLoans: true } when areLosses && _context.Data.HasBreach(Cell) =>
                $"existing loans still breach {limit}",
            _ when _context.Data.HasBreach(Cell) => $"still breaches {limit}",
            _ when _context.Data.HasCondition(Cell) => $"{limit} holds {ConditionText.Describe(campaign, Cell)}",
            { HiddenLoss: { } hidden } => HiddenLossText.DescribeProblem(hidden),
            _ => $"may still breach {limit}",
        };
        return $"The proposal lowers the risk, but {rest}.";
    }

    /// <remarks>Several assets of one lender draw on the same cash, so their credit cannot be added.</remarks>
    private static string? DescribeTotalCredit(List<BookComparison> books)
    {
        var added = books.Sum(book => book.AddedCredit);
        return books.TrueForAll(book => book is { Assets.Count: 1, AddedCredit: >= 0 })
            && added is > 0 and < Quantity.None
            ? $"New deposits could borrow {Figures.FormatDollars(added)} more from {books.Count} lenders."
            : null;
    }

    private static Note[] DescribeUntested(MemoContext context, UntestedReason reason, UntestedChange[] changes)
    {
        if (changes.Length == 0)
        {
            return ["The run has no current configuration that differs from the proposal."];
        }

        string NameAxis(int axis) => ProposedChange.Find(context)?.FindNewMode(context.Data.Axes[axis]) is { } mode
            ? $"mode {mode.Name}"
            : context.NameParameter(axis);
        string Name(UntestedChange change) =>
            NameAxis(change.Axis!.Value) + (change.Member is null ? "" : $" in {change.Member}");
        var subject = $"The change of {Prose.List(changes.Select(Name).Distinct())}";
        var first = context.Data.Axes[changes[0].Axis!.Value];
        var term = first.Members.First().Setting?.RiskTerm;
        var source = term is { IsBound: true } && !context.Campaign.IsFilledCap(first)
            ? "Let the run fill the cap"
            : "Set largestBorrowerDraw, add an attack";
        var (problem, remedy) = reason switch
        {
            UntestedReason.NewLoans =>
                ("allows new loans that no limit covers", $"{source} or limit an exact figure that it raises"),
            UntestedReason.NoCap => ("leaves no cap to fill", "Test the largest amount that you expect as a cap"),
            UntestedReason.FixedPositions =>
                ("allows leverage that the simulated positions do not use", $"Set \"{term?.UsedIf}: true\""),
            UntestedReason.BoundNotReached =>
                ("allows more than any simulated case uses", "Add the demand or the attack that reaches the bound"),
            UntestedReason.AnnualLoss =>
                ("raises the annual loss, but no limit shows it", "Limit annualLoss, or stage the theft that it eases"),
            UntestedReason.Interest =>
                ("makes loans liquidatable within a month, which is not simulated", "Raise the rate in smaller steps"),
            _ => ("affects no exact or simulated figure", "Add a stress in which it matters, or leave it out"),
        };

        // Smaller steps change the proposal, and so concern its readers too.
        var remedyNote = reason == UntestedReason.Interest ? new Note($"{remedy}.") : Note.FromAdvice($"{remedy}.");
        return [$"{subject} {problem}.", remedyNote];
    }

    private static bool AreAlike((LimitVerdict Current, LimitVerdict Proposed) limit)
    {
        var (current, proposed) = limit;
        var difference = Math.Abs(proposed.Margin - current.Margin) / (1 + Math.Abs(current.Margin));
        return current == proposed || (current.Verdict == proposed.Verdict && difference <= SameRiskTolerance);
    }
}
