using System.Text;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Cli.Commands.Authoring;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The loader of the campaign that an event supplies: the starter of a template, or its own file.</summary>
/// <param name="catalog">The component kinds.</param>
/// <param name="overrides">The user's overrides, which apply to every event and take precedence over its facts.</param>
/// <param name="dataFolder">Another folder whose files the campaigns may read, or null.</param>
/// <param name="problems">The collector of errors and warnings.</param>
internal sealed class EventCampaigns(
    ComponentCatalog catalog, IReadOnlyList<string> overrides, string? dataFolder, DiagnosticBag problems)
{
    private const string CampaignFileName = "campaign.yaml";

    /// <summary>The paths of a campaign that states none. A starter has as many.</summary>
    private const string DefaultPaths = "paths=384";

    /// <summary>Loads the campaign of an event. Returns null after reporting at least one error.</summary>
    public BadDebtReplay? Load(EventFacts facts)
    {
        var file = Path.Combine(facts.Folder, CampaignFileName);
        if (facts.Template is null && File.Exists(file))
        {
            return LoadFile(facts, file);
        }

        if (File.Exists(file))
        {
            problems.Warn(file, 1, 1, "BACKTEST_IGNORED", "this file is not used, because the event names a template");
        }

        return LoadStarter(facts);
    }

    private BadDebtReplay? LoadFile(EventFacts facts, string file)
    {
        var bytes = CampaignArguments.ReadBounded(file);
        var hasPaths = SpecReader.Read(file, bytes, new DiagnosticBag()) is SpecMap root && root.TryGet("paths", out _);
        var own = new DiagnosticBag();
        var campaign = Bind(file, bytes, hasPaths ? [] : [DefaultPaths], own);
        Report(facts, own.Sorted(), own.Warnings);
        return campaign is null ? null : BadDebtReplay.FromCampaign(facts, file, campaign, problems);
    }

    private BadDebtReplay? LoadStarter(EventFacts facts)
    {
        if (Template.Find(facts.Template ?? "")?.Lender is not { } protocol)
        {
            var names = Template.All.Where(template => template.Lender is not null).Select(template => template.Name);
            problems.Add(facts.FilePath, 1, 1, "EVENT_FACTS", $"set template to one of {string.Join(", ", names)}, "
                + $"give the event a {CampaignFileName} instead, or name a campaign before the events");
            return null;
        }

        if (EventReader.ReadOpening(facts.Folder, problems) is not { } opening)
        {
            return null;
        }

        var own = new DiagnosticBag();
        var starter = new EventStarter(facts, opening);
        if (starter.CreateText(protocol, own) is not { } text
            || Bind(facts.FilePath, Encoding.UTF8.GetBytes(text), starter.Overrides, own) is not { } campaign)
        {
            Report(facts, own.Sorted(), []);
            return null;
        }

        var replay = EventReplay.Create(facts.FilePath, campaign, starter.Targets, problems);
        var result = replay is null ? null : BadDebtReplay.FromBook(facts, opening, replay, isStarter: true, problems);
        Report(facts, [], result?.Campaign.Warnings ?? []);
        return result;
    }

    private Campaign? Bind(string file, byte[] text, IEnumerable<string> settings, DiagnosticBag own) =>
        CampaignSource.Open(file, text, catalog, own, dataFolder)?.Bind([.. settings, .. overrides], own);

    /// <summary>Reports diagnostics. Those of a generated text or an override are located at the event.</summary>
    private void Report(EventFacts facts, IEnumerable<Diagnostic> errors, IEnumerable<Diagnostic> warnings)
    {
        Diagnostic Locate(Diagnostic found) => found.File != facts.FilePath && File.Exists(found.File)
            ? found
            : found with { File = facts.Folder, Line = 1, Column = 1 };
        foreach (var error in errors.Select(Locate))
        {
            problems.Add(error.File, error.Line, error.Column, error.Code, error.Message);
        }

        foreach (var warning in warnings.Select(Locate))
        {
            problems.Warn(warning.File, warning.Line, warning.Column, warning.Code, warning.Message);
        }
    }
}
