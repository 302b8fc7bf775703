using System.Diagnostics.CodeAnalysis;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The campaigns that the text of a monitor gives with particular snapshots.</summary>
internal sealed class MonitorCampaigns(IRegistryService registry, ComponentCatalog catalog)
{
    /// <summary>The most limits of a monitor. A page of its history must fit into a message of 8 MiB.</summary>
    private const int MaxLimits = 256;

    /// <summary>Binds the text of a monitor and checks that it can be monitored.</summary>
    /// <param name="text">The campaign with its references.</param>
    /// <param name="tables">The tables that the text refers to.</param>
    /// <param name="inputs">The snapshots to use, or none to use the newest.</param>
    /// <param name="owner">The owner of the instances.</param>
    /// <param name="needsSweep">False if only the current configuration must be valid.</param>
    /// <returns>
    /// The campaign with its whole sweep, today's loans and no proposal, and the snapshot of each reference.
    /// </returns>
    /// <exception cref="GridException">INVALID.</exception>
    public async Task<(Campaign Campaign, MonitorInput[] Inputs)> BindAsync(
        string text, TableSet tables, MonitorInput[] inputs, Caller owner, bool needsSweep = true)
    {
        text = await AddVenuesAsync(text, inputs, owner);
        var references = InstanceReferences.Find(text);
        var versions = references.Zip(inputs).ToDictionary(pair => pair.First, pair => (int)pair.Second.Version);
        var source = new PinnedSource(new RegistrySource(registry, owner), versions);
        var problems = new DiagnosticBag();
        var resolved = await InstanceReferences.ResolveAsync(text, source, catalog, problems);
        var campaign = resolved is null ? null : Read(resolved, tables, problems);
        if (resolved is not null && inputs.Length > 0
            && RequiredAmounts.Migrate(resolved.Text, problems, catalog) is { } migrated)
        {
            resolved = resolved with { Text = migrated };
            problems = new DiagnosticBag();
            campaign = Read(resolved, tables, problems);
        }

        if (campaign is null && resolved is not null && !needsSweep && SnapshotOverrides.HasCurrent(text))
        {
            var currentOnly = CampaignAdjustments.Remove(resolved.Text, ["sweep", "presets", "change", "labels"],
                "the sweep and the presets do not fit the snapshot, so no change can be recommended");
            campaign = Read(resolved with { Text = currentOnly }, tables, new DiagnosticBag());
        }

        Require(campaign is not null, problems.ToString());
        Require(references.Any(reference => !reference.IsFixed),
            "the campaign follows no registered instance, so its result would never change; write at least one "
            + "instance as {from: NAME}, without a version or a date");
        Check(campaign);
        var followed = references.Zip(source.Registry.Snapshots).Where(pair => !pair.First.IsFixed)
            .ToDictionary(pair => pair.First.Name, pair => pair.Second.Content.Definition);
        var overrides = SnapshotOverrides.Find(text, campaign, followed);

        // Removing the setting of a group would also change the members whose snapshots do not supply it.
        if (overrides.Count > 0 && inputs.Length > 0 && !overrides.Exists(NamePattern.IsGroup))
        {
            // The snapshots did not supply these values when the campaign was accepted.
            return await BindAsync(SnapshotOverrides.Remove(text, overrides), tables, inputs, owner, needsSweep);
        }

        Require(overrides.Count == 0,
            $"the campaign sets {string.Join(", ", overrides)}, which a followed snapshot supplies, so the monitor "
            + "would miss a change on the chain; leave it out of the instance and of 'current' (write 'current: {}')");
        var used = references.Zip(source.Registry.Snapshots, (reference, snapshot) =>
            RegistryInputs.ToInput(snapshot.Instance, snapshot.Summary, reference.IsFixed));
        return (Edit(() => campaign.WithoutProposal().WithTodaysLoans()), [.. used]);
    }

    /// <summary>Returns the references of a monitor, with the venues that its routers have in some snapshots.</summary>
    /// <exception cref="GridException">INVALID: a venue is not registered.</exception>
    public async Task<IReadOnlyList<InstanceReference>> ListReferencesAsync(
        MonitorRecord monitor, MonitorInput[] inputs) =>
        InstanceReferences.Find(await AddVenuesAsync(monitor.Definition.Text, inputs, monitor.GetCaller()));

    /// <summary>Returns the campaign with only its current configuration, which keeps its stress cases, attacks, time
    /// grid and random numbers.</summary>
    /// <exception cref="GridException">INVALID.</exception>
    public static Campaign RestrictToCurrent(Campaign campaign)
    {
        if (!HasSweep(campaign))
        {
            return campaign;
        }

        var current = campaign.Current!.Value;
        return Edit(() => campaign.WithOnlyCells([campaign.Sweep.Only?[(int)current] ?? current]));
    }

    /// <summary>Returns true if the campaign can have other configurations than the current one.</summary>
    public static bool HasSweep(Campaign campaign) =>
        campaign.Sweep.Axes.Any(axis => axis.IsSwept) || campaign.Sweep.Presets.Count > 0;

    /// <exception cref="GridException">INVALID, unless the condition holds.</exception>
    public static void Require([DoesNotReturnIf(false)] bool condition, string problem)
    {
        if (!condition)
        {
            throw new GridException(GridErrorCode.Invalid, problem);
        }
    }

    private static Campaign Edit(Func<Campaign> edit)
    {
        try
        {
            return edit();
        }
        catch (CampaignException e)
        {
            throw new GridException(GridErrorCode.Invalid, e.Message);
        }
    }

    private static void Check(Campaign campaign)
    {
        Require(campaign.Limits.Count > 0, "the campaign has no limits, so it can neither pass nor fail; add 'limits'");
        Require(campaign.Limits.Count <= MaxLimits,
            $"a monitor may have at most {MaxLimits} limits, but the campaign has {campaign.Limits.Count}, counting "
            + "each member of a group; limit a sum under 'measures', or divide the limits between monitors");
        Require(campaign.Current is not null || !HasSweep(campaign),
            "the campaign varies settings but does not include the current configuration, which is the one that a "
            + "monitor evaluates; add 'current: {}' to use the values of the scenario and its snapshots");
    }

    private async Task<string> AddVenuesAsync(string text, MonitorInput[] inputs, Caller owner)
    {
        var versions = inputs.Where(input => !input.IsFixed).DistinctBy(input => input.Instance)
            .ToDictionary(input => new InstanceReference(input.Instance), input => (int)input.Version);
        var source = new PinnedSource(new RegistrySource(registry, owner) { SkipsTables = true }, versions);
        var problems = new DiagnosticBag();
        return await InstanceReferences.AddVenuesAsync(text, source, catalog, problems)
            ?? throw new GridException(GridErrorCode.Invalid, problems.ToString());
    }

    private Campaign? Read(CampaignText resolved, TableSet ownTables, DiagnosticBag problems)
    {
        try
        {
            var tables = new TableSet(resolved.Tables.All.Concat(ownTables.All).DistinctBy(table => table.Hash));
            return CampaignFile.Read("campaign", Encoding.UTF8.GetBytes(resolved.Text), catalog, problems, tables);
        }
        catch (TableException e)
        {
            throw new GridException(GridErrorCode.Invalid, e.Message);
        }
    }

    /// <summary>A source that replaces references by the versions that a run was planned with.</summary>
    private sealed record PinnedSource(RegistrySource Registry, Dictionary<InstanceReference, int> Versions)
        : IInstanceSource
    {
        public Task<ResolvedInstance> ResolveAsync(InstanceReference reference) => Registry.ResolveAsync(
            Versions.TryGetValue(reference, out var version) ? new(reference.Name, version) : reference);
    }
}
