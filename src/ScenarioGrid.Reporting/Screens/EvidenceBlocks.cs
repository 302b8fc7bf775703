using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Overview;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Screens;

/// <summary>The tables and notes that follow the first screen. No list contains an empty block.</summary>
/// <param name="data">The run.</param>
/// <param name="runFolder">The path of the run folder in commands, or null for commands that run in it.</param>
public sealed class EvidenceBlocks(ReportData data, string? runFolder = null)
{
    private const int HashLength = 16;

    private readonly MemoContext _context = new(data, runFolder);

    /// <summary>Returns the exact figures, credit, holders, liquidity, losses and attack routes.</summary>
    public IReadOnlyList<MemoBlock> Exposure()
    {
        var compared = ProposalSummary.GetComparedCells(_context)
            .Select(cell => (_context.GetRole(cell), data.GetExposure(cell))).ToList();
        MemoBlock[] exact =
            [SubjectsBlock.Create(compared), RoutesBlock.Create(compared), FiguresBlock.Create(compared)];
        return Keep([.. DescribeBooks(), new LossesBlock(_context).Create(), .. exact]);
    }

    /// <summary>Returns the attackers' best tactics, the assumed inputs and the feedback loops.</summary>
    public IReadOnlyList<MemoBlock> Checks()
    {
        var attacks = new AttackSummary(_context);
        var tactics = new MemoBlock(
            "attacks", "Attacks", attacks.CreateTable(), [.. attacks.GetNotes(), .. attacks.GetTactics()]);
        var loops = new MemoTable(
            $"Means over {DiagnosticReruns.GetPathCount(data.Campaign)} paths", FeedbackText.Headings,
            FeedbackText.GetRows(data).Select(row => row.Texts), textColumns: 2);
        var feedback = new MemoBlock("feedback", "Liquidation feedback loops", loops.Rows.Count > 0 ? [loops] : [], []);
        return Keep([tactics, AssumptionsBlock.Create(_context), feedback]);
    }

    /// <summary>Returns the terms that change, with each member of a group that is scaled.</summary>
    public IReadOnlyList<MemoBlock> Specification()
    {
        if (ProposalSummary.GetComparedCells(_context) is not [var today, var changed]
            || _context.FindRole(changed) is not (CellRole.Proposed or CellRole.Recommended))
        {
            return [];
        }

        var nextStep = _context.RecommendsChange ? data.Recommendation?.NextStepSettings : null;
        List<SpecificationRow> rows = [];
        foreach (var index in MemoContext.GetDifferences(today, changed))
        {
            void Add(string label, Func<double, string> format) =>
                rows.Add(new(label, format(today.Settings[index]), format(changed.Settings[index]))
                {
                    NextStep = nextStep is null ? "" : format(nextStep[index]),
                });

            var axis = data.Axes[index];
            Add(axis.Label, value => _context.FormatSetting(index, value));
            foreach (var member in axis.Unit == Axis.MultipleUnit ? axis.Members : [])
            {
                Add(member.Name, multiple => BookFigures.FormatTerm(multiple * member.Factor, member.Unit));
            }
        }

        rows.AddRange(ProposedChange.Find(_context)?.Assets.SelectMany(asset => asset.GetListedTerms()) ?? []);
        return Keep([new MemoBlock("specification", "Specification", SpecificationRow.Tabulate(rows), [])]);
    }

    /// <summary>Returns the method, the command that repeats the run, and its hashes.</summary>
    public MemoBlock Reproduce()
    {
        var campaign = data.Campaign;
        var run = data.Outcome.Provenance;
        List<MemoNote> notes = [];
        void Add(string label, params IEnumerable<string?> texts) =>
            notes.Add(new MemoNote(label, string.Join(' ', texts.OfType<string>().Distinct())));

        Add("Simulation", $"Monte Carlo, {campaign.PathsText} paths per configuration, seed {campaign.Seed}.");
        var cases = data.Outcome.Evidence.Results.SelectMany(result => result.StressCases.Prepend(result.Estimates));
        var mostPaths = cases.Select(Estimate.CountPaths).DefaultIfEmpty().Max();
        Add("Close results", mostPaths > campaign.Paths ? $"Up to {mostPaths} paths." : null);
        var stopped = $"{Prose.Count(data.StoppedCount, "configuration")}, which --exhaustive prevents.";
        Add("Stopped early", data.StoppedCount > 0 ? stopped : null);
        if (data.Outcome.Evidence.TailSampling is { } tail)
        {
            Add("Stratified",
                $"ES also uses the {tail.SelectedPaths} most severe of {tail.ScreenedPaths} price paths.");
        }

        Add("Time step",
            [$"Each path has {campaign.Grid.Describe()}.", .. TimeStepText.GetNotes(campaign, data.Assessment)]);
        Add("Statistics", _context.Limits.Concat(_context.Objectives)
            .Select(criterion => criterion.StatisticDefinition));
        Add("Prices", _context.DescribePrices().Trim());
        Add("Plug-ins", campaign.GetUsedPlugins().Select(plugin => $"Add --plugin for {plugin.Id.Name}."));
        var place = runFolder is null ? $"Run all commands in the folder of run {run.Run}. " : "";
        notes.Add(new("Command", $"{place}The file includes all overrides.") { Command = _context.GetRunCommand() });
        Add("Provenance", $"Engine {run.Engine}, input {Shorten(run.InputHash)}, results {Shorten(run.ResultHash)}.");
        return new MemoBlock("reproduce", "Reproduce", [], notes.FindAll(note => note.Text.Length > 0));
    }

    /// <summary>Returns the appendix of the post, which the terminal's details also show.</summary>
    internal IReadOnlyList<MemoBlock> Appendix(RunSummary summary)
    {
        var blocks = new List<MemoBlock> { SummaryTables.Configurations(summary), SummaryTables.Cases(summary) };
        if (data.Outcome.Map is { } computed)
        {
            var map = new MapPanel(data.Campaign, computed);
            var table =
                map.Table with { Caption = $"{map.Caption}. Columns: {map.ColumnTitle}. {map.Banner}".TrimEnd() };
            blocks.Add(new MemoBlock("map", MapPanel.Title, [table], [new MemoNote("Legend", map.Legend)]));
        }

        if (data.Outcome.Service is { } service)
        {
            var level = new MemoNote("Level", ServiceText.Describe(service));
            blocks.Add(new MemoBlock("service", ServiceText.GetTitle(data.Campaign), [], [level]));
        }

        return Keep([SummaryTables.Findings(summary), .. blocks, .. Checks(), Reproduce()]);
    }

    private static MemoBlock[] Keep(MemoBlock[] blocks) => Array.FindAll(blocks, block => !block.IsEmpty);

    private static string Shorten(string hash) => hash[..Math.Min(HashLength, hash.Length)];

    private IEnumerable<MemoBlock> DescribeBooks()
    {
        if (ProposalSummary.GetComparedCells(_context) is not [.., var reported])
        {
            yield break;
        }

        var depths = new DepthNotes(_context, reported.Index);
        var change = ProposedChange.Find(_context);
        var books = change?.Books ?? [];
        foreach (var (position, (lender, comparison)) in books.Index())
        {
            var blocks = ChangeSummary.Create(comparison, asset => depths.FindLiquidity(lender, asset)).Blocks;
            foreach (var block in blocks.Where(block => block.Id != ChangeSummary.SpecificationId))
            {
                yield return books.Count == 1
                    ? block
                    : block with { Id = $"{block.Id}-{position}", Title = $"{block.Title} ({lender.Name})" };
            }
        }

        var caps = change is null ? [] : new FillNotes(_context, change).DescribeFill();
        yield return new MemoBlock("positions", "Simulated positions", [], [.. caps, .. depths.Create()]);
    }
}
