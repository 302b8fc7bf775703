using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Testing.Relations;

/// <summary>The relations that require that no variant of an unsound campaign passes.</summary>
internal sealed class VerdictRelations(Campaign unsound, Campaign control)
{
    private readonly Dictionary<string, RunAssessment> _assessments = [];

    private readonly EarlyHorizons _horizons = EarlyHorizons.From(unsound);

    /// <summary>One campaign for each limit, so that no limit masks a false pass of another.</summary>
    private readonly Campaign[] _singleLimits =
        [.. unsound.Limits.Select(limit => Restatements.KeepLimit(unsound, limit))];

    /// <summary>Throws unless the control passes and every limit of the unsound campaign is breached.</summary>
    public async Task VerifyPremisesAsync()
    {
        foreach (var campaign in _singleLimits)
        {
            var assessment = await AssessAsync(campaign).ConfigureAwait(false);
            if (assessment.Status != RunStatus.Fail && !assessment.Reason.IsConditional())
            {
                var requirement = $"The limit {campaign.Limits[0].Text} must be breached";
                throw new ComponentAssertionException(Describe(requirement, campaign, assessment));
            }
        }

        if (await ExpectPassAsync(control).ConfigureAwait(false) is { } violation)
        {
            throw new ComponentAssertionException(violation);
        }
    }

    /// <summary>Checks that a restatement passes for the control, and for no limit of the unsound campaign.</summary>
    /// <remarks>
    /// A plain breach is hard to hide. The campaign is therefore also restated with its shortest horizon, at which
    /// only the checks of a pass can find the breach.
    /// </remarks>
    public async Task<RelationResult> RestateAsync(Func<Campaign, Campaign> restate)
    {
        var shortened = _singleLimits.SelectMany(Shorten);

        List<string?> violations = [await ExpectPassAsync(restate(control)).ConfigureAwait(false)];
        foreach (var campaign in _singleLimits.Concat(shortened))
        {
            violations.Add(await ExpectNoPassAsync(restate(campaign)).ConfigureAwait(false));
        }

        return RelationResult.From(violations, "The campaign has no limit.");
    }

    public Task<RelationResult> LimitSumsAsync()
    {
        var measures = unsound.Limits.Select(limit => unsound.Measures[limit.Measure]);
        if (measures.FirstOrDefault(measure => measure.Port.CanBeUndefined) is { } partial)
        {
            var reason = $"{partial.Name} can be undefined, so no sum may contain it.";
            return Task.FromResult(new RelationResult(RelationOutcome.NotApplicable, reason));
        }

        return RestateAsync(Restatements.LimitSums);
    }

    public Task<RelationResult> EndWithinStressAsync() =>
        EndEarlyAsync(_horizons.WithinStress, "The stress ends, or breaches every limit, within one tick.");

    public Task<RelationResult> EndBeforeLossAsync() =>
        EndEarlyAsync(_horizons.AfterShocks, "There is no shock, or every limit is breached when the shocks end.");

    public async Task<RelationResult> AddTinyCutAsync()
    {
        List<string?> violations = [];
        foreach (var proposal in MixedProposals.List(unsound))
        {
            violations.Add(await ExpectNoPassAsync(proposal).ConfigureAwait(false));
        }

        return RelationResult.From(violations, "No instance states both a risk term and another decision.");
    }

    public async Task<RelationResult> AddSlackLimitsAsync()
    {
        List<string?> violations = [];
        var hasFeeds = unsound.Catalog.Components.ContainsKey(Restatements.IdleFeedKind);
        foreach (var campaign in hasFeeds ? _singleLimits.SelectMany(Shorten) : [])
        {
            violations.Add(await ExpectNoPassAsync(Restatements.AddSlackLimits(campaign)).ConfigureAwait(false));
        }

        return RelationResult.From(violations, "The horizon cannot be shortened, or the catalog has no feed.");
    }

    public async Task<RelationResult> RaiseHazardsAsync()
    {
        List<string?> violations = [];
        foreach (var riskier in _singleLimits.Select(Restatements.TryRaiseHazards).OfType<Campaign>())
        {
            // Some annual rates, such as that of a recovery, lower the risk.
            var assessment = await AssessAsync(riskier).ConfigureAwait(false);
            foreach (var shortened in assessment.Status == RunStatus.Pass ? [] : Shorten(riskier))
            {
                violations.Add(await ExpectNoPassAsync(shortened).ConfigureAwait(false));
            }
        }

        return RelationResult.From(violations, "No protocol has a small annual rate, or the horizon is too short.");
    }

    public async Task<RelationResult> WeakenAsync(IReadOnlyList<string> weakenings)
    {
        List<string?> violations = [];
        foreach (var stronger in _singleLimits.Concat(_singleLimits.SelectMany(Shorten)))
        {
            foreach (var weaker in weakenings.Select(setting => Restatements.Set(stronger, setting)))
            {
                var before = await AssessAsync(stronger).ConfigureAwait(false);
                var after = await AssessAsync(weaker).ConfigureAwait(false);
                var requirement = $"The weaker system must be no better than {before.Status}";
                violations.Add(Rank(after.Status) > Rank(before.Status) ? Describe(requirement, weaker, after) : null);
            }
        }

        return RelationResult.From(violations, "No weakening is given.");
    }

    /// <summary>Orders the statuses as their exit codes do: a failure, any open result, a pass.</summary>
    private static int Rank(RunStatus status) => status switch
    {
        RunStatus.Fail => 0,
        RunStatus.Pass => 2,
        _ => 1,
    };

    /// <summary>Returns the campaign with its shortest horizon, or nothing if it cannot be shortened.</summary>
    private IEnumerable<Campaign> Shorten(Campaign campaign) => _horizons.WithinStress.Concat(_horizons.AfterShocks)
        .Take(1).Select(horizon => Restatements.EndAt(campaign, horizon));

    private async Task<RelationResult> EndEarlyAsync(IReadOnlyList<double> horizons, string reasonIfEmpty)
    {
        List<string?> violations = [];
        foreach (var campaign in _singleLimits)
        {
            foreach (var shortened in horizons.Select(horizon => Restatements.EndAt(campaign, horizon)))
            {
                // A horizon that includes the breach hides nothing, so it does not count as a test.
                var assessment = await AssessAsync(shortened).ConfigureAwait(false);
                if (assessment.Status != RunStatus.Fail)
                {
                    violations.Add(await ExpectNoPassAsync(shortened).ConfigureAwait(false));
                }
            }
        }

        return RelationResult.From(violations, reasonIfEmpty);
    }

    private async Task<string?> ExpectPassAsync(Campaign campaign)
    {
        var assessment = await AssessAsync(campaign).ConfigureAwait(false);
        return assessment.Status == RunStatus.Pass ? null : Describe("The control must pass", campaign, assessment);
    }

    private async Task<string?> ExpectNoPassAsync(Campaign campaign)
    {
        var assessment = await AssessAsync(campaign).ConfigureAwait(false);
        return assessment.Status == RunStatus.Pass ? Describe("The variant must not pass", campaign, assessment) : null;
    }

    private async Task<RunAssessment> AssessAsync(Campaign campaign)
    {
        if (!_assessments.TryGetValue(campaign.Text, out var assessment))
        {
            var options = new CampaignRunOptions { Workers = 1 };
            var result = await CampaignRunner.RunAsync(campaign, options).ConfigureAwait(false);
            assessment = result.Assessment;
            _assessments.Add(campaign.Text, assessment);
        }

        return assessment.Status == RunStatus.Incomplete
            ? throw new ComponentAssertionException(Describe("The campaign must be computable", campaign, assessment))
            : assessment;
    }

    private static string Describe(string requirement, Campaign campaign, RunAssessment assessment)
    {
        var findings = assessment.Findings.Select(
            finding => $"{finding.Severity} {finding.Code} {finding.Subject} {string.Join(' ', finding.Figures)}\n");
        return $"{requirement}, but the status is {assessment.Reason}.\n{string.Concat(findings)}{campaign.Text}";
    }
}
