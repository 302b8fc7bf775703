using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The one chart of the decision memo. Its form depends on the campaign.</summary>
internal static class DecisionChart
{
    /// <summary>Lays out the chart of a run.</summary>
    public static Picture Create(ReportData data)
    {
        if (data.Reported is null || data.Campaign.Measures.Count == 0)
        {
            return new Picture("No configuration has a result.");
        }

        var memo = new MemoContext(data, runFolder: null);
        if (CreateForChange(memo) is { } picture)
        {
            return picture;
        }

        var context = new ChartContext(data);
        if (context.IsFlat && data.Campaign.Costs.Count == 0 && CreateForBook(memo) is { } ofBook)
        {
            return ofBook;
        }

        var sweptCount = context.AreMarkedCellsInSlice ? data.Outcome.Grid.SweptAxes.Count : 0;
        if (sweptCount == 2 && data.Outcome.Grid.Design == Design.Grid)
        {
            return GridChart.Create(context);
        }

        if (sweptCount == 1)
        {
            return SettingChart.Create(context);
        }

        var ofLimit = new ChartContext(data, prefersLimit: true);
        var informative = ofLimit.IsFlat && !context.IsFlat ? context : ofLimit;
        return data.Campaign.Costs.Count > 0 ? CostChart.Create(context) : StressCaseChart.Create(informative);
    }

    /// <summary>Returns the result of drawing, or the reason why it failed.</summary>
    /// <remarks>The chart only illustrates the tables, so a fault in it must not cost a run its reports.</remarks>
    public static (T? Result, string? Error) TryDraw<T>(Func<T> draw)
        where T : class
    {
        try
        {
            return (draw(), null);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            return (null, $"The chart could not be drawn: {e.GetBaseException().Message}");
        }
    }

    /// <summary>Returns the chart of a sweep of caps or of a proposal for a book, or null.</summary>
    private static Picture? CreateForChange(MemoContext memo)
    {
        var change = ProposedChange.Find(memo);
        var sweep = change is not null || memo.Data.Outcome.Grid.SweptAxes.Count < 2 ? CapSweep.Find(memo) : null;
        if (sweep is not null && CapChart.Create(memo, sweep) is { } picture)
        {
            return picture;
        }

        var assets = change?.Assets ?? [];
        var ofPrices = assets.Where(a => a.ChangesCollateral || !a.ChangesRates).Select(PriceRiskChart.Create);
        var ofRates = assets.Where(asset => asset.ChangesRates).Select(RateChart.Create);
        return ofPrices.Concat(ofRates).FirstOrDefault(chart => chart is not null);
    }

    private static Picture? CreateForBook(MemoContext memo)
    {
        var books =
            from lender in memo.Campaign.Instances.Index()
            where lender.Item.Kind.Data.OfType<PositionBook>().Any()
            select lender.Item.Kind.GetBook(memo.Data.Plan.GetParameterValues(lender.Index, memo.Cells[0].Settings));
        return books.OfType<PositionBook>().Select(PriceRiskChart.Create).FirstOrDefault(chart => chart is not null);
    }
}
