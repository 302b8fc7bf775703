using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.MemoParts;
using ScenarioGrid.Reporting.Html.Sections;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html;

/// <summary>View model of the HTML report.</summary>
public sealed class ReportView : IDocumentView
{
    private readonly ReportData _data;

    internal ReportView(ReportData data)
    {
        _data = data;
        Charts = ChartSet.Create(data);
        Memo = new MemoView(data);
        SectionView[] sections =
        [
            new FiguresView("findings", "Notes", "Other caveats and notes") { Sentences = Memo.Memo.Appendix },
            new LimitsView(data),
            new StressCasesView(data), new FeedbackView(data),
            new FrontierView(data, Charts), new CostsView(data), new TradeOffsView(data),
            .. ChartSectionView.CreateAll(data, Charts),
            new WorstResultsView(data), new InputDataView(data), new ParametersView(data),
            new StressScheduleView(data), CreateTimeStepSection(data),
            new DefinitionsView(data), new AssumptionsView(data), new ProvenanceView(data), new AllResultsView(data),
        ];
        Sections = [.. sections.Where(section => section.HasContent)];
    }

    public string Name => Memo.Memo.IsTitledByChange ? Memo.Memo.Title : _data.Campaign.Name;

    public string Description => _data.Description;

    public string EngineVersion => _data.Outcome.Provenance.Engine;

    public ChartSet Charts { get; }

    public MemoView Memo { get; }

    /// <summary>The sections of the appendix that this run has, in reading order.</summary>
    public IReadOnlyList<SectionView> Sections { get; }

    /// <summary>The size, horizon, seed and id of the run in one line.</summary>
    public string Facts =>
        $"{Memo.Memo.Scope.TrimEnd('.')}, seed {_data.Campaign.Seed}, run {_data.Outcome.Provenance.Run}";

    private static FiguresView CreateTimeStepSection(ReportData data)
    {
        List<MemoTable> tables = [.. TimeStepText.GetTables(data.Campaign, data.Assessment)];
        return new FiguresView("time-step", "Time step", "Time step")
        {
            Sentences =
            [
                .. TimeStepText.DescribeGrid(data.Campaign), .. TimeStepText.GetNotes(data.Campaign, data.Assessment),
            ],
            Note = tables.Count == 0
                ? null
                : "Both grids use the same market prices. These are a separate sample, so the means differ from the "
                    + "results above. A difference is material if it exceeds the tolerance, which is the largest of "
                    + "10 % of the mean on the finer grid, 0.1 % of the exposure and three paired standard errors.",
            Tables = tables,
        };
    }
}
