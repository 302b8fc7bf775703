using System.Globalization;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// A simulated CLI user who submits, polls, reads, cancels, retries and removes campaigns, and repeats requests that
/// get no response.
/// </summary>
public sealed class SimulatedClient
{
    private readonly Simulation _simulation;
    private readonly EventLoop _loop;
    private readonly SimulatedCampaignService _service;
    private readonly Caller _caller;
    private readonly int _number;
    private int _submissions;

    public SimulatedClient(Simulation simulation, int number)
    {
        _simulation = simulation;
        _loop = simulation.Loop;
        _number = number;
        Node = new Node(_loop, $"client{number}");
        _service = new SimulatedCampaignService(simulation, Node);
        _caller = new Caller($"user{(number - 1) % simulation.Options.Owners + 1}", Role.Submitter);
    }

    public Node Node { get; }

    private (int TotalLosses, int Rollbacks) Losses => (_simulation.Store.TotalLosses, _simulation.Store.Rollbacks);

    public async Task Run()
    {
        await Wait(0, 15);
        var id = _loop.Chance(0.5) ? $"job{_number}" : null;
        var status = await RunToEnd(
            NewSubmission(id), mayCancel: _simulation.Options.ClientsManageCampaigns && _loop.Chance(0.4));
        if (status is { State: CampaignState.Completed, Failed: > 0 } && _simulation.Options.ClientsManageCampaigns)
        {
            await Tolerate(GridErrorCode.NotEnded, () => _service.RetryAsync(status.Campaign, _caller));
            status = await RunToEnd(null, mayCancel: _loop.Chance(0.3), status.Campaign);
        }

        if (_simulation.Options.ClientsManageCampaigns && status is not null && _loop.Chance(0.7))
        {
            // The id is reused with a different text. No data of the first campaign may appear in the second.
            await Tolerate(GridErrorCode.NotEnded, async () =>
            {
                await _service.RemoveAsync(status.Campaign, _caller);
                _loop.Trace(Node, $"removed {status.Campaign}");
                return 0;
            });
            await RunToEnd(NewSubmission(id), mayCancel: false);
        }
    }

    /// <summary>Submits a campaign unless its id is given, polls it until it ends, and verifies its results.</summary>
    private async Task<CampaignStatus?> RunToEnd(
        CampaignSubmission? submission, bool mayCancel, string? existingId = null)
    {
        for (var campaign = existingId; ;)
        {
            var lossesBefore = Losses;
            try
            {
                campaign ??= (await _service.SubmitAsync(submission!, _caller)).Campaign;
                if (mayCancel)
                {
                    mayCancel = false;
                    await Wait(0, 30);
                    await _service.CancelAsync(campaign, "enough", _caller);
                }

                while (await _service.GetStatusAsync(campaign, _caller) is var status)
                {
                    _loop.Trace(Node, $"{campaign}: {status.State} {status.Done}/{status.Cells}");
                    if (status.HasEnded)
                    {
                        await VerifyResults(status, lossesBefore);
                        return status;
                    }

                    await Wait(0.5, 3);
                }
            }
            catch (GridException e) when (e.Code is GridErrorCode.StoreLost or GridErrorCode.UnknownCampaign
                or GridErrorCode.Conflict or GridErrorCode.Busy)
            {
                _loop.Trace(Node, $"{e.CodeText}: {e.Message}");
                var isUnexplained = e.Code == GridErrorCode.StoreLost
                    ? Losses.TotalLosses == 0
                    : e.Code == GridErrorCode.UnknownCampaign && lossesBefore == Losses;
                if (campaign is not null && isUnexplained)
                {
                    _loop.ReportViolation($"{campaign} was accepted and is lost: {e.Message}");
                }

                if (submission is null || e.Code == GridErrorCode.Conflict)
                {
                    // A removal or the store's latest writes were lost, so the id still belongs to the old campaign.
                    return null;
                }

                campaign = null;
                await Wait(1, 5);
            }
        }
    }

    private async Task VerifyResults(CampaignStatus status, (int, int) lossesBefore)
    {
        if (status.State != CampaignState.Completed)
        {
            return;
        }

        if (status.Done != status.Cells)
        {
            _loop.ReportViolation($"{status.Campaign} is completed with {status.Done} of {status.Cells} cells");
        }

        var results = new SortedDictionary<long, CellResult>();
        var reader = new ResultReader(_service, status.Campaign, _caller);
        await foreach (var page in reader.ReadAsync(status.Cells, hasEnded: true, CancellationToken.None))
        {
            foreach (var result in page)
            {
                results[result.Cell] = result;
            }
        }

        if (lossesBefore == Losses && CellResult.Hash(results.Values) != status.ResultHash)
        {
            _loop.ReportViolation(
                $"{status.Campaign}: the {results.Count} results read do not match the campaign's hash");
        }
    }

    private async Task Tolerate<T>(GridErrorCode code, Func<Task<T>> call)
    {
        try
        {
            await call();
        }
        catch (GridException e) when (e.Code == code
            || (e.Code is GridErrorCode.UnknownCampaign or GridErrorCode.StoreLost))
        {
            _loop.Trace(Node, $"{e.CodeText}: {e.Message}");
        }
    }

    private CampaignSubmission NewSubmission(string? id)
    {
        var cells = _loop.Random.Next(_simulation.Options.MinCells, _simulation.Options.MaxCells + 1);
        var seed = _simulation.Loop.Seed * 100L + _number * 10 + ++_submissions;
        var paths = new[] { 16, 2000, 100_000 }[_loop.Random.Next(3)];
        const string ReferenceSeed = "20240607";
        var scenario = SimulatedCells.CreateScenario(paths)
            .Replace(ReferenceSeed, seed.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        var sweep = FormattableString.Invariant(
            $"\nsweep:\n  spare.level: {{from: 1, to: {cells + 1}, steps: {cells + 1}}}\n");
        var current = _simulation.Options.CurrentCell is { } cell ? $"current: {{spare.level: {cell + 1}}}\n" : "";
        var priority = _simulation.Options.Priorities?[_number - 1] ?? (Priority)_loop.Random.Next(3);
        return new CampaignSubmission(scenario + sweep + current, 64, Priority: priority, Id: id)
        {
            FollowUp = _simulation.Options.IsSearch ? "balance" : null,
        };
    }

    private Task Wait(double minSeconds, double maxSeconds) => Node.Delay(_loop.Between(minSeconds, maxSeconds));
}
