using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The information needed to reproduce the run.</summary>
public sealed class ProvenanceView(ReportData data)
    : SectionView<ProvenanceSection, ProvenanceView>("provenance", "Provenance")
{
    public override string Title => "Provenance";

    public string Run => data.Outcome.Provenance.Run;

    public string EngineVersion => data.Outcome.Provenance.Engine;

    public string Seed => $"{data.Campaign.Seed}";

    public string InputHash => data.Outcome.Provenance.InputHash;

    public string ResultHash => data.Outcome.Provenance.ResultHash;

    public string Machine => data.Outcome.Provenance.Machine;

    public string Paths => $"{data.Campaign.Paths:N0}";

    public string Configurations => $"{data.Outcome.Grid.Count:N0}";

    public string Results => $"{data.Outcome.Results.Count:N0}";

    public string Errors => $"{data.Frontier.Failed.Count:N0}";

    public string CampaignText => data.Campaign.Text;
}
