using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The tables and notes that follow the first screen. No list contains an empty block.</summary>
/// <param name="data">The run.</param>
public sealed class EvidenceBlocks(ReportData data)
{
    private const int HashLength = 16;

    /// <summary>Returns the exact figures, credit, holders, liquidity, losses and attack routes.</summary>
    public IReadOnlyList<TextBlock> Exposure(RunSummary summary)
    {
        var compared = ProposalSummary.GetComparedCells(data)
            .Select(cell => (data.GetRole(cell), data.Exposures.Get(cell.Index))).ToList();
        TextBlock[] exact =
            [SubjectsBlock.Create(compared), RoutesBlock.Create(compared), FiguresBlock.Create(compared)];
        var losses = data.Campaign.NamedCases.Count > 1
            ? CaseLossesBlock.Create(summary)
            : new LossesBlock(data).Create();
        return Keep([.. DescribeBooks(), losses, .. exact]);
    }

    /// <summary>Returns the attackers' best tactics, the assumed inputs and the feedback loops.</summary>
    public IReadOnlyList<TextBlock> Checks()
    {
        var attacks = new AttackSummary(data);
        var tactics = new TextBlock(
            "attacks", "Attacks", attacks.CreateTable(), [.. attacks.GetNotes(), .. attacks.GetTactics()]);
        var loops = new TextTable(
            $"Means over {DiagnosticReruns.GetPathCount(data.Campaign)} paths", FeedbackText.Headings,
            FeedbackText.GetRows(data).Select(row => row.Texts), textColumns: 2);
        var feedback = new TextBlock("feedback", "Liquidation feedback loops", loops.Rows.Count > 0 ? [loops] : [], []);
        return Keep([tactics, AssumptionsBlock.Create(data), feedback, ListFormulas()]);
    }

    /// <summary>Returns the formulas of the rules, so that a reader can check them.</summary>
    private TextBlock ListFormulas()
    {
        TextTable List(InstanceSpec rule)
        {
            string Quote(ParameterInfo parameter, double value) =>
                data.Axes.Any(axis => axis.Name == $"{rule.Name}.{parameter.Name}")
                    ? "varies by configuration"
                    : ReportData.FormatInput(parameter, value);
            var parameters =
                rule.Kind.Parameters.Zip(rule.Values, (one, value) => new[] { one.Name, Quote(one, value) });
            var formulas = RuleText.List(rule.Kind).Select(line => new[] { line.Key, line.Text });
            return new TextTable(rule.Name, ["Name", "Value or formula"], parameters.Concat(formulas), textColumns: 2);
        }

        var tables = data.Campaign.Instances.Where(instance => instance.Kind.Program is not null).Select(List);
        return new TextBlock("formulas", "Own formulas", [.. tables], []);
    }

    /// <summary>Returns the terms that change, with each member of a group that is scaled.</summary>
    public IReadOnlyList<TextBlock> Specification()
    {
        if (ProposalSummary.GetComparedCells(data) is not [var today, var changed]
            || data.FindRole(changed) is not (CellRole.Proposed or CellRole.Recommended))
        {
            return [];
        }

        var nextStep = data.RecommendsChange ? data.Recommendation?.NextStepSettings : null;
        List<SpecificationRow> rows = [];
        foreach (var index in ReportData.GetDifferences(today, changed))
        {
            void Add(string label, Func<double, string> format) =>
                rows.Add(new(label, format(today.Settings[index]), format(changed.Settings[index]))
                {
                    NextStep = nextStep is null ? "" : format(nextStep[index]),
                });

            var axis = data.Axes[index];
            Add(axis.Label, value => data.FormatSetting(index, value));
            foreach (var member in axis.Unit == Axis.MultipleUnit ? axis.Members : [])
            {
                Add(member.Name, multiple => BookFigures.FormatTerm(multiple * member.Factor, member.Unit));
            }
        }

        rows.AddRange(data.Change?.Assets.SelectMany(asset => asset.GetListedTerms()) ?? []);
        return Keep([new TextBlock("specification", "Specification", SpecificationRow.Tabulate(rows), [])]);
    }

    /// <summary>Returns the method, the command that repeats the run, and its hashes.</summary>
    public TextBlock Reproduce()
    {
        var campaign = data.Campaign;
        var run = data.Outcome.Provenance;
        List<TextNote> notes = [];
        void Add(string label, params IEnumerable<string?> texts) =>
            notes.Add(new TextNote(label, string.Join(' ', texts.OfType<string>().Distinct())));

        Add("Simulation", $"Monte Carlo, {campaign.PathsText} paths per configuration, seed {campaign.Seed}.");
        var cases = data.Outcome.Evidence.Results.SelectMany(result => result.StressCases.Prepend(result.Estimates));
        var mostPaths = cases.Select(Estimate.CountPaths).DefaultIfEmpty().Max();
        Add("Close results", mostPaths > campaign.Paths ? $"Up to {mostPaths} paths." : null);
        var among = data.IsShortlist ? " of those shown" : "";
        var stopped = $"{Prose.Count(data.StoppedCount, "configuration")}{among}, which --exhaustive prevents.";
        Add("Stopped early", data.StoppedCount > 0 ? stopped : null);
        if (data.Outcome.Evidence.TailSampling is { } tail)
        {
            Add("Stratified",
                $"ES also uses the {tail.SelectedPaths} most severe of {tail.ScreenedPaths} price paths.");
        }

        Add("Time step",
            [$"Each path has {campaign.Grid.Describe()}.", .. TimeStepText.GetNotes(campaign, data.Assessment)]);
        Add("Statistics", data.Limits.Concat(data.Objectives)
            .Select(criterion => criterion.StatisticDefinition));
        Add("Prices", data.DescribePrices().Trim());
        Add("Plug-ins", campaign.GetUsedPlugins().Select(plugin => $"Add --plugin for {plugin.Id.Name}."));
        Add("Snapshots", campaign.Snapshots);
        var place = data.RunFolder is null ? $"Run all commands in the folder of run {run.Run}. " : "";
        notes.Add(new("Command", $"{place}The file includes all overrides.") { Command = data.GetRunCommand() });
        Add("Provenance", $"Engine {run.Engine}, input {Shorten(run.InputHash)}, results {Shorten(run.ResultHash)}.");
        return new TextBlock("reproduce", "Reproduce", [], notes.FindAll(note => note.Text.Length > 0));
    }

    /// <summary>Returns the appendix of the post, which the terminal's details also show.</summary>
    internal IReadOnlyList<TextBlock> Appendix(RunSummary summary)
    {
        var blocks = new List<TextBlock> { SummaryTables.Configurations(summary), SummaryTables.Cases(summary) };
        if (data.Outcome.Map is { } computed)
        {
            var map = new MapPanel(data.Campaign, computed);
            var table =
                map.Table with { Caption = $"{map.Caption}. Columns: {map.ColumnTitle}. {map.Banner}".TrimEnd() };
            blocks.Add(new TextBlock("map", MapPanel.Title, [table], [new TextNote("Legend", MapPanel.Legend)]));
        }

        if (data.Outcome.Service is { } service)
        {
            var level = new TextNote("Level", ServiceText.Describe(service));
            blocks.Add(new TextBlock("service", ServiceText.GetTitle(data.Campaign), [], [level]));
        }

        return Keep([SummaryTables.Findings(summary), .. blocks, .. Checks(), Reproduce()]);
    }

    private static TextBlock[] Keep(TextBlock[] blocks) => Array.FindAll(blocks, block => !block.IsEmpty);

    private static string Shorten(string hash) => hash[..Math.Min(HashLength, hash.Length)];

    private IEnumerable<TextBlock> DescribeBooks()
    {
        if (ProposalSummary.GetComparedCells(data) is not [.., var reported])
        {
            yield break;
        }

        var depths = new DepthNotes(data, reported.Index);
        var change = data.Change;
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

        var caps = change is null ? [] : new FillNotes(data, change).DescribeFill();
        yield return new TextBlock("positions", "Simulated positions", [], [.. caps, .. depths.Create()]);
    }
}
