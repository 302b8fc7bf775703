using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Instances;
using static ScenarioGrid.Grains.Tests.Instances.TestSnapshots;

namespace ScenarioGrid.Grains.Tests.Instances;

[Collection(nameof(RegistryFixture))]
public sealed class RefreshTests(RegistryFixture fixture)
{
    private static readonly TimeSpan Interval = TimeSpan.FromHours(6);

    private readonly Caller _user = CreateUser();

    private readonly RefreshSchedule _schedule =
        new("node", "uniswap-v2", $"0x{Guid.NewGuid():N}00000000", Interval.TotalSeconds);

    private IRegistryService Registry => fixture.Cluster.Registry;

    [Fact]
    public async Task The_reminder_refreshes_when_due_and_the_age_follows_the_block()
    {
        Assert.True((await Registry.SetRefreshAsync("pool", _schedule, _user)).Refresh!.IsPending);
        Assert.Null((await Registry.GetInstanceAsync("pool", _user)).Latest);
        await FinishAsync(() => Pool(10));
        await fixture.RemindAsync(_user, "pool");
        Assert.False((await Registry.GetInstanceAsync("pool", _user)).Refresh!.IsPending);

        var stuck = await RefreshByReminderAsync(() => Pool(10));
        var unchanged = await RefreshByReminderAsync(() => Pool(10, block: 1));
        var changed = await RefreshByReminderAsync(() => Pool(20, block: 2));

        Assert.Equal((1, Start), (stuck.Versions, stuck.Latest!.ConfirmedTime));
        Assert.Equal((1, Start.AddDays(1)), (unchanged.Versions, unchanged.Latest!.ConfirmedTime));
        Assert.Equal(2, changed.Latest!.Version);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_failure_is_stored_without_the_endpoint_until_a_refresh_succeeds()
    {
        await Registry.SetRefreshAsync("pool", _schedule, _user);
        await FinishAsync(() => Pool(10, block: 5));
        await RefreshByReminderAsync(() => throw new HttpRequestException(RegistryFixture.Secret));
        await fixture.Cluster.DeactivateAllAsync();
        var failed = (await Registry.GetInstanceAsync("pool", _user)).Refresh!;
        var behind = await RefreshByReminderAsync(() => Pool(20, block: 4));
        var recovered = await RefreshByReminderAsync(() => Pool(10, block: 6));

        Assert.NotNull(failed.Error);
        Assert.DoesNotContain(RegistryFixture.Secret, failed.Error);
        Assert.Equal((2, 1), (behind.Refresh!.Failures, behind.Versions));
        Assert.Equal((0, null), (recovered.Refresh!.Failures, recovered.Refresh.Error));
    }

    [Fact]
    public async Task A_refresh_receives_the_block_and_the_price_factors_of_the_latest_version()
    {
        await Registry.SetRefreshAsync("pool", _schedule with { Import = "aave-v3" }, _user);
        await Registry.RefreshInstanceAsync("pool", _user);
        var first = Lender(10, block: 3);
        fixture.Answer(_schedule, () => first);

        await FinishAsync(() => first.Content);

        var earlier = fixture.Earlier[_user.Name];
        Assert.Equal((first.Content.Block, "USD"), (earlier.Block, earlier.Factors["USDC"]));
    }

    [Fact]
    public async Task A_request_during_a_refresh_causes_another_one()
    {
        await Registry.SetRefreshAsync("pool", _schedule, _user);
        await Registry.RefreshInstanceAsync("pool", _user);
        fixture.Answer(_schedule, () => Pool(10).WithoutTables());
        Assert.Equal(2, (await FinishAsync(() => Pool(20, block: 1))).Versions);
    }

    [Fact]
    public async Task A_refresh_whose_grain_is_lost_has_a_reminder_that_repeats_it()
    {
        await Registry.SetRefreshAsync("pool", _schedule, _user);
        var grain = fixture.Cluster.Grains.GetGrain<IVenueGrain>($"{_user.Name}:pool").GetGrainId();
        await fixture.Cluster.Cluster.DeactivateAsync(grain);
        var reminders = (IReminderTable)fixture.Cluster.Services.GetService(typeof(IReminderTable))!;
        var reminder = Assert.Single((await reminders.ReadRows(grain)).Reminders);

        Assert.Equal(RegistryFixture.Options.MinInterval, reminder.Period);
        await fixture.RemindAsync(_user, "pool");
        Assert.Equal(1, (await FinishAsync(() => Pool(10))).Versions);
    }

    [Fact]
    public async Task A_schedule_names_a_configured_endpoint_and_known_options()
    {
        RefreshSchedule[] invalid =
        [
            _schedule with { Endpoint = $"http://localhost/{RegistryFixture.Secret}" },
            _schedule with { Import = "chainlink" },
            _schedule with { Import = "morpho-blue" },
            _schedule with { Address = RegistryFixture.Secret },
            _schedule with { IntervalSeconds = double.NaN },
            _schedule with { Import = "aave-v3", Options = new() { ["borrowers"] = "borrowers.csv" } },
            _schedule with { Options = new() { ["quote-price"] = "-1" } },
        ];
        foreach (var schedule in invalid)
        {
            var error = await AssertFailsAsync(
                GridErrorCode.Invalid, () => Registry.SetRefreshAsync("a", schedule, _user));
            Assert.DoesNotContain(RegistryFixture.Secret, error.Message);
        }
    }

    private async Task<InstanceStatus> RefreshByReminderAsync(Func<SnapshotContent> outcome)
    {
        fixture.Cluster.Clock.Advance(Interval);

        // The grain skips a tick while it completes the previous refresh. This call waits for that.
        await ((RegistryService)Registry).UnsubscribeAsync(_user.Name, "pool", "none");
        await fixture.RemindAsync(_user, "pool");
        return await FinishAsync(outcome);
    }

    private async Task<InstanceStatus> FinishAsync(Func<SnapshotContent> outcome)
    {
        fixture.Answer(_schedule, () => outcome().WithoutTables());
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (true)
        {
            stop.Token.ThrowIfCancellationRequested();
            if (await Registry.GetInstanceAsync("pool", _user) is { Refresh.IsPending: false } status)
            {
                return status;
            }
        }
    }
}
