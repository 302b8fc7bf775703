using System.Collections.Concurrent;
using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// A silo's cache of campaigns that are ready to simulate, each as a <see cref="ScenarioPlan"/>. Each campaign is
/// parsed once per silo, and only when the silo needs it. Campaigns that reuse an id are distinguished by their content
/// hash.
/// </summary>
/// <param name="repository">The stored campaigns.</param>
/// <param name="catalog">The available component kinds.</param>
/// <param name="localPlan">The plan that this process has already built for its own campaign, or null.</param>
/// <param name="queue">The queue in which campaigns are bound, or null to bind them on the calling thread.</param>
public sealed class PlanCache(
    CampaignRepository repository, ComponentCatalog catalog, ScenarioPlan? localPlan = null, RequestQueue? queue = null)
{
    private readonly ConcurrentDictionary<(string Campaign, string Content), Lazy<Task<CachedPlan>>> _plans = new();

    /// <summary>Returns the plan of a campaign.</summary>
    /// <param name="campaign">The campaign's id.</param>
    /// <param name="contentHash">Hash of the submission.</param>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with one line per error.</exception>
    public async Task<ScenarioPlan> GetAsync(string campaign, string contentHash) =>
        (await FindAsync(campaign, contentHash)).Plan;

    /// <summary>Returns the plan of a campaign, or creates the plan of one of its cases.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with one line per error.</exception>
    internal async Task<ScenarioPlan> GetAsync(PlanReference reference, SimulationStore? store = null)
    {
        var cached = await FindAsync(reference.Campaign, reference.ContentHash);
        var sweep = cached.Plan;
        if (reference.Case is null)
        {
            return sweep;
        }

        var request = CaseRequest.FromJson(reference.Case);
        var campaign = request.Variant is { } hash
            ? await cached.Variants.GetAsync(hash, () => FetchVariantAsync(reference, hash, sweep.Campaign.Tables))
            : sweep.Campaign;
        return await Task.Run(() => CaseSimulator.CreatePlan(campaign, request, sweep.BlockPaths, store));
    }

    /// <summary>Returns true if the instances of the campaign's scenario are divided among silos.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with one line per error.</exception>
    public async Task<bool> IsPartitionedAsync(string campaign, string contentHash) =>
        (await FindAsync(campaign, contentHash)).Submission.IsPartitioned;

    /// <summary>Returns true if the submitter has asked for the stress map that a local run would compute.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with one line per error.</exception>
    internal async Task<bool> WantsMapAsync(CampaignRecord campaign) =>
        await GetSubmissionAsync(campaign) is { WantsMap: true, FollowUp: null };

    /// <summary>Returns the submission of a campaign.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with one line per error.</exception>
    internal async Task<CampaignSubmission> GetSubmissionAsync(CampaignRecord campaign) =>
        (await FindAsync(campaign.Id, campaign.ContentHash)).Submission;

    /// <summary>Creates the assessor, which derives the verdict of a campaign from its results.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with one line per error.</exception>
    public async Task<RunAssessor> CreateAssessorAsync(CampaignRecord campaign)
    {
        var plan = await GetAsync(campaign.Id, campaign.ContentHash);
        return RunAssessor.Create(plan.Campaign, plan.Cells);
    }

    /// <summary>Creates the decision of a campaign, or returns null if it was submitted as a sweep only.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, or INVALID with one line per error.</exception>
    public async Task<SweepDecision?> BeginFollowUpAsync(CampaignRecord campaign)
    {
        var (plan, submission) = await FindAsync(campaign.Id, campaign.ContentHash);
        return submission.FollowUp is null ? new SweepDecision(plan.Campaign) : null;
    }

    /// <summary>Adds the plan that was built when a campaign was submitted to this silo.</summary>
    public void Add(string campaign, string contentHash, CampaignSubmission submission, ScenarioPlan plan) =>
        _plans[(campaign, contentHash)] = new(Task.FromResult(new CachedPlan(plan, submission)));

    /// <summary>Evicts all plans except those of the given campaigns.</summary>
    public void Retain(IReadOnlyCollection<CampaignRecord> campaigns)
    {
        foreach (var old in _plans.Keys.Except(campaigns.Select(c => (c.Id, c.ContentHash))))
        {
            _plans.TryRemove(old, out _);
        }
    }

    /// <summary>
    /// Creates the plan of a campaign from its text and from the input data that the text refers to, such as price
    /// series. That data is loaded from the tables that the campaign's owner has uploaded.
    /// </summary>
    /// <exception cref="GridException">INVALID with one line per error, TABLE_MISSING, TABLE_DAMAGED.</exception>
    public async Task<ScenarioPlan> CreateAsync(CampaignSubmission submission, string owner)
    {
        ArgumentNullException.ThrowIfNull(submission);
        if (localPlan is not null
            && localPlan.Campaign.Text == submission.Text && localPlan.BlockPaths == submission.BlockPaths)
        {
            return localPlan;
        }

        var tables = await repository.Tables.LoadAsync(owner, TableReferences.Find(submission.Text));
        var plan = new ScenarioPlan(Bind(Encoding.UTF8.GetBytes(submission.Text), tables), submission.BlockPaths);
        return MessageSize.Check(plan, submission.IsPartitioned) is { } problem
            ? throw new GridException(GridErrorCode.Invalid, problem)
            : plan;
    }

    private async Task<CachedPlan> FindAsync(string campaign, string contentHash)
    {
        var plan = _plans.GetOrAdd(
            (campaign, contentHash), _ => new Lazy<Task<CachedPlan>>(() => FetchAsync(campaign, contentHash)));
        try
        {
            return await plan.Value;
        }
        catch
        {
            // Failures are not cached, because the campaign may be submitted a moment later.
            _plans.TryRemove(new((campaign, contentHash), plan));
            throw;
        }
    }

    private async Task<CachedPlan> FetchAsync(string campaign, string contentHash)
    {
        var stored = await repository.FindWithSubmissionAsync(campaign, RunVersion.Compute(catalog));
        if (stored is not var (record, submission) || record.ContentHash != contentHash)
        {
            throw new GridException(
                GridErrorCode.UnknownCampaign, $"there is no campaign '{campaign}' with content hash {contentHash}");
        }

        Task<ScenarioPlan> BindAsync() => CreateAsync(submission, record.Owner);
        return new CachedPlan(await (queue?.RunAsync(record.Owner, BindAsync) ?? BindAsync()), submission);
    }

    private async Task<Campaign> FetchVariantAsync(PlanReference reference, string hash, TableSet tables)
    {
        var text = await repository.ReadVariantAsync(reference.Campaign, hash);
        Task<Campaign> BindAsync() => Task.FromResult(Bind(text, tables));
        return await (queue?.RunAsync(reference.Owner!, BindAsync) ?? BindAsync());
    }

    private Campaign Bind(byte[] text, TableSet tables)
    {
        var diagnostics = new DiagnosticBag();
        return CampaignFile.Read("campaign", text, catalog, diagnostics, tables)
            ?? throw new GridException(GridErrorCode.Invalid, diagnostics.ToString());
    }

    private sealed record CachedPlan(ScenarioPlan Plan, CampaignSubmission Submission)
    {
        public VariantCache Variants { get; } = new();
    }
}
