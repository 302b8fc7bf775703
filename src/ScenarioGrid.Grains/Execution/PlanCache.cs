using System.Collections.Concurrent;
using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The plans of a silo: each campaign's text is read once per silo, and only where its cells are
/// computed. Campaigns that have the same id one after the other are told apart by their content.</summary>
/// <param name="ledger">What was submitted.</param>
/// <param name="catalog">The kinds that instances may have.</param>
/// <param name="own">Plan that the process has made already of the campaign that it runs, or null.</param>
public sealed class PlanCache(CampaignLedger ledger, ComponentCatalog catalog, ScenarioPlan? own = null)
{
    private readonly ConcurrentDictionary<(string Campaign, string Content), Lazy<Task<KnownPlan>>> _plans = new();

    /// <summary>The plan of a campaign.</summary>
    /// <param name="campaign">Its id.</param>
    /// <param name="content">Hash of what was submitted.</param>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with all problems, a line each.</exception>
    public async Task<ScenarioPlan> Get(string campaign, string content) =>
        (await Find(campaign, content)).Plan;

    /// <summary>True when scenarios of the campaign are spread.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with all problems, a line each.</exception>
    public async Task<bool> IsSpread(string campaign, string content) =>
        (await Find(campaign, content)).IsSpread;

    /// <summary>Creates the assessor for the results of a campaign.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with all problems, a line each.</exception>
    public async Task<RunAssessor> CreateAssessorAsync(CampaignRecord campaign)
    {
        var plan = await Get(campaign.Id, campaign.Content);
        return RunAssessor.Create(plan.Campaign, plan.Cells);
    }

    /// <summary>Keeps the plan that was made of a campaign when it was handed in here.</summary>
    public void Keep(string campaign, string content, CampaignSubmission submission, ScenarioPlan plan) =>
        _plans[(campaign, content)] = new(Task.FromResult(new KnownPlan(plan, submission.Spread)));

    /// <summary>Forgets every plan but those of these campaigns.</summary>
    public void Retain(IReadOnlyCollection<CampaignRecord> campaigns)
    {
        foreach (var old in _plans.Keys.Except(campaigns.Select(c => (c.Id, c.Content))))
        {
            _plans.TryRemove(old, out _);
        }
    }

    /// <summary>Creates the plan of a campaign from its text and its owner's tables.</summary>
    /// <exception cref="GridException">INVALID with one line per problem, TABLE_MISSING, TABLE_DAMAGED.</exception>
    public async Task<ScenarioPlan> CreateAsync(CampaignSubmission submission, string owner)
    {
        ArgumentNullException.ThrowIfNull(submission);
        if (own is not null && own.Campaign.Text == submission.Text && own.BlockPaths == submission.BlockPaths)
        {
            return own;
        }

        var problems = new Problems();
        var tables = await ledger.Tables.LoadAsync(owner, TableReferences.Find(submission.Text));
        var campaign = CampaignFile.Read(
            "campaign", Encoding.UTF8.GetBytes(submission.Text), catalog, problems, tables);
        return campaign is not null
            ? new ScenarioPlan(campaign, submission.BlockPaths)
            : throw new GridException("INVALID", problems.ToString());
    }

    private async Task<KnownPlan> Find(string campaign, string content)
    {
        var plan = _plans.GetOrAdd(
            (campaign, content), _ => new Lazy<Task<KnownPlan>>(() => Fetch(campaign, content)));
        try
        {
            return await plan.Value;
        }
        catch
        {
            // A campaign that is submitted a moment later must not meet a remembered failure.
            _plans.TryRemove(new((campaign, content), plan));
            throw;
        }
    }

    private async Task<KnownPlan> Fetch(string campaign, string content) =>
        await ledger.Submitted(campaign, ClusterVersion.Compute(catalog)) is var (record, submission) && record.Content == content
            ? new KnownPlan(await CreateAsync(submission, record.Owner), submission.Spread)
            : throw new GridException("UNKNOWN_CAMPAIGN", $"there is no campaign '{campaign}' of content {content}");

    private sealed record KnownPlan(ScenarioPlan Plan, bool IsSpread);
}
