using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>Every instance that loses, with the largest mean first. See <see cref="InstanceLoss"/>.</summary>
internal sealed class LossesBlock
{
    private const int MaxTotals = 3;

    private readonly ReportData _data;
    private readonly IReadOnlyList<EvaluatedCell> _cells;
    private readonly ILookup<long, InstanceLoss> _losses;
    private readonly HorizonCut _horizon;

    public LossesBlock(ReportData data)
    {
        _data = data;
        _horizon = new HorizonCut(data);
        _cells = ProposalSummary.GetComparedCells(data);
        _losses = _cells.SelectMany(data.RankLosses, (cell, loss) => (cell.Index, Loss: loss))
            .ToLookup(entry => entry.Index, entry => entry.Loss);
    }

    public TextBlock Create()
    {
        // A loss ranks by the configuration in which it is larger, so that a change cannot hide one that it creates.
        var ranked = _losses.SelectMany(losses => losses).Where(loss => loss.IsMaterial)
            .OrderByDescending(loss => loss.Mean).DistinctBy(loss => loss.Measure).ToList();
        var block = new TextBlock("losses", "Losses by instance", [], []);
        return ranked.Count == 0
            ? block
            : block with { Tables = CreateTable(ranked), Notes = [DescribeTotals(ranked)] };
    }

    private IReadOnlyList<TextTable> CreateTable(List<InstanceLoss> ranked)
    {
        var table = new TableBuilder<InstanceLoss>(ranked);
        table.AddText("Instance", loss => loss.Instance.Name);
        table.AddText("Chain", loss => InstanceLoss.GetChain(loss.Instance) ?? "", isOptional: true);
        table.AddText("Type", loss => loss.Type);
        string Format(EvaluatedCell cell, InstanceLoss row, Func<InstanceLoss, double> getValue) => _losses[cell.Index]
            .Where(loss => loss.Measure == row.Measure).Select(getValue).Select(FormatLoss).FirstOrDefault("not used");

        foreach (var cell in _cells)
        {
            var title = _cells.Count > 1 ? $"{_data.GetRole(cell)}, mean" : "Mean";
            table.AddFigures(title, row => Format(cell, row, loss => loss.Mean));
        }

        if (_cells is [var only])
        {
            table.AddFigures("ES 99", row => Format(only, row, loss => loss.ExpectedShortfall));
        }

        return table.Build();
    }

    private TextNote DescribeTotals(List<InstanceLoss> ranked)
    {
        string GetTotal(string type) =>
            Compare(cell => _losses[cell].Where(loss => loss.IsMaterial && loss.Type == type).Sum(loss => loss.Mean));

        var types = ranked.GroupBy(loss => loss.Type).OrderByDescending(type => type.Sum(loss => loss.Mean)).ToList();
        var sentences = types.Take(MaxTotals).Select(type =>
            $"{Prose.Capitalise(type.Key)} ({Prose.Count(type.Count(), "instance")}): {GetTotal(type.Key)}.").ToList();
        sentences.Add(types.Count > 1 ? "These base-case means can overlap, so do not add them." : "Base case.");
        sentences.AddRange(_horizon.CutsScenario ? ["The horizon cuts them off, so they may be far larger."] : []);
        return new TextNote("Mean losses", string.Join(' ', sentences));
    }

    private string Compare(Func<long, double> getValue) => _cells.Select(cell => FormatLoss(getValue(cell.Index)))
        .Distinct().Aggregate((from, to) => Figures.Join(from, "\u2192", to));

    private string FormatLoss(double dollars) =>
        _horizon.Sign + Figures.FormatDollars(Math.Abs(dollars) < InstanceLoss.MinLoss ? 0 : dollars);
}
