using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Monitors;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Tests.Monitors;

/// <summary>Tests that bad news reaches the receivers once, and that doubtful good news does not.</summary>
public class BadNewsTests
{
    private readonly SimulatedMonitor _monitor = new(hasSweep: false);

    [Theory]
    [InlineData(new[] { 1300, 431_000 }, new[] { 1300, 431_000 })]
    [InlineData(new[] { 1000, 1200, 1400, 1600, 1800, 2100, 2400 }, new[] { 1000, 1600, 2400 })]
    [InlineData(new[] { 1000, 3000, 1000, 3000, 1000, 3100 }, new[] { 1000, 3000 })]
    [InlineData(new[] { 101, 103, 109, 120 }, new[] { 101 })]
    [InlineData(new[] { 9900, 10_100, 9900, 10_100 }, new[] { 9900, 10_100 })]
    [InlineData(new[] { 9000, 50, 200, 900 }, new[] { 9000, 50, 200, 900 })]
    public async Task A_failure_is_reported_again_if_it_grows_or_breaches_another_limit(int[] losses, int[] reported)
    {
        foreach (var loss in losses)
        {
            await PushLossAsync(loss);
        }

        Assert.Equal(reported, _monitor.Alerts.Select(alert => (int)alert.Data.Entry.Limits[0].Value!));
    }

    [Fact]
    public async Task A_loss_that_returns_after_a_day_is_reported_again()
    {
        await PushLossAsync(9000);
        for (var hour = 0; hour < 25; hour++)
        {
            _monitor.Now += TimeSpan.FromHours(1);
            await PushLossAsync(200);
        }

        await PushLossAsync(9000);
        Assert.Equal([MonitorState.Fail, MonitorState.Fail], _monitor.AlertedStates);
    }

    [Fact]
    public async Task A_warning_of_the_run_leads_one_alert_although_it_comes_and_goes_with_other_figures()
    {
        await PushLossAsync(0);
        await PushLossAsync(0, "the error is 7 %");
        await PushLossAsync(0);
        await PushLossAsync(0, "the error is 12.5 %");
        Assert.Contains("7 %", Assert.Single(_monitor.Alerts).Text.Split('\n')[1]);
        Assert.Contains("12.5 %", Assert.Single(_monitor.Stored.Value!.LastEvaluation!.KnownWarnings));
    }

    [Fact]
    public async Task An_alert_that_repeats_a_verdict_repeats_its_warnings()
    {
        await PushLossAsync(0, "the error is 7 %");

        var stale = _monitor.Stored.Value!.RecordState(_monitor.Now.AddYears(1));

        Assert.Equal(MonitorState.Stale, stale.Outbox[^1].State);
        Assert.Equal(["the error is 7 %"], stale.Outbox[^1].KnownWarnings);
    }

    [Fact]
    public async Task A_new_warning_of_the_snapshot_withholds_the_pass_until_it_ends_or_is_confirmed()
    {
        foreach (var module in new[] { "0x11", "0x12", "0x12" })
        {
            _monitor.Warnings = [$"The module {module} can move all funds."];
            await PushLossAsync(0);
        }

        Assert.Contains("0x12", Assert.Single(_monitor.Alerts).Text.Split('\n')[1]);
        await ConfirmAsync();
        await Assert.ThrowsAsync<GridException>(ConfirmAsync);
        _monitor.Warnings = ["WETH is paused."];
        await PushLossAsync(0);
        _monitor.Warnings = [];
        await PushLossAsync(0);
        Assert.Equal([MonitorState.Open, MonitorState.Pass, MonitorState.Open, MonitorState.Pass],
            _monitor.AlertedStates);
    }

    [Theory]
    [InlineData("debt", 5, false, MonitorState.Fail)]
    [InlineData("debt", 5, true, MonitorState.Pass)]
    [InlineData("initialBadDebt", 100, false, MonitorState.Pass)]
    [InlineData("debt", 70, false, MonitorState.Pass)]
    [InlineData("borrowers", 70, false, MonitorState.Fail)]
    [InlineData("supplied", 100_000, false, MonitorState.Fail)]
    [InlineData("depth200Bps", 100_000, false, MonitorState.Fail)]
    [InlineData("price.WETH", 100_000, true, MonitorState.Fail)]
    public async Task A_recovery_after_a_jump_needs_a_confirmation_and_a_repetition_is_none(
        string figure, double value, bool isReconciled, MonitorState expected)
    {
        _monitor.IsReconciled = isReconciled;
        _monitor.Figures[figure] = 100;
        await PushLossAsync(1000);
        for (var hour = 0; hour < 30; hour++)
        {
            _monitor.Now += TimeSpan.FromHours(1);
            _monitor.Figures[figure] = value + hour % 2;
            await PushLossAsync(0);
        }

        Assert.Equal([MonitorState.Fail, expected], _monitor.AlertedStates);
        var rejection = await Record.ExceptionAsync(ConfirmAsync);
        Assert.Equal(expected == MonitorState.Pass, rejection is GridException { Code: GridErrorCode.Conflict });
        Assert.Equal(MonitorState.Pass, await _monitor.GetStateAsync());
    }

    [Fact]
    public async Task A_jump_in_several_steps_withholds_a_pass_but_no_failure_and_ends_with_whole_data()
    {
        foreach (var (debt, loss) in new[] { (100, 0), (75, 0), (55, 0), (40, 0), (40, 1000), (40, 0), (98, 0) })
        {
            _monitor.Figures["debt"] = debt;
            await PushLossAsync(loss);
            Assert.Equal(debt > 50, await _monitor.GetStateAsync() == MonitorState.Pass);
        }

        Assert.Equal([MonitorState.Open, MonitorState.Fail, MonitorState.Pass], _monitor.AlertedStates);
    }

    [Fact]
    public async Task Refused_alerts_neither_delay_a_later_one_nor_arrive_after_it()
    {
        _monitor.Refuses = alert => alert.Data.Entry.State != MonitorState.Fail;
        await _monitor.PushAndRunAsync(StatusReason.Inconclusive);
        await _monitor.PushAndRunAsync(StatusReason.Checked);
        for (var attempt = 0; attempt < 10; attempt++)
        {
            await _monitor.RunAfterAsync(TimeSpan.FromMinutes(5));
        }

        Assert.Equal(2, _monitor.Stored.Value!.CountPending());
        await _monitor.PushAndRunAsync(StatusReason.Breach);
        Assert.Equal(2, Assert.Single(_monitor.Alerts).Data.SupersededAlerts);
        Assert.Equal([AlertDeliveryState.Superseded, AlertDeliveryState.Superseded, AlertDeliveryState.Delivered],
            (await _monitor.ReadHistoryAsync()).SelectMany(entry => entry.Alerts).Select(alert => alert.State));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(120, 121)]
    [InlineData(86_400, 300)]
    public async Task A_webhook_gets_the_pause_that_it_asks_for_up_to_five_minutes(int retryAfter, int seconds)
    {
        _monitor.RetryAfter = TimeSpan.FromSeconds(retryAfter);
        _monitor.IsWebhookDown = true;
        await _monitor.PushAndRunAsync(StatusReason.Inconclusive);
        _monitor.IsWebhookDown = false;
        _monitor.Now += TimeSpan.FromSeconds(seconds / 3.0);

        await _monitor.PushAndRunAsync(StatusReason.Breach);

        Assert.Equal(retryAfter == 0 ? 2 : 0, _monitor.Alerts.Length);
        await _monitor.RunAfterAsync(TimeSpan.FromSeconds(seconds * 0.7));
        Assert.Equal(2, _monitor.Alerts.Length);
    }

    [Fact]
    public void Alerts_that_failed_together_are_repeated_at_different_times()
    {
        var delays = Enumerable.Range(0, 20).Select(key => Backoff.AddJitter(TimeSpan.FromSeconds(8), $"msg_{key}"));

        Assert.All(delays, delay => Assert.InRange(delay.TotalSeconds, 4, 8));
        Assert.True(delays.Distinct().Count() > 15);
    }

    [Fact]
    public async Task A_worse_failure_leads_with_both_values()
    {
        await PushLossAsync(200);
        await PushLossAsync(900, "the tick matters");
        Assert.Equal("worse: loss went from 200 to 900", GetLeads().Last());
    }

    [Fact]
    public async Task A_growing_loss_is_reported_while_its_probability_stays_at_100_percent()
    {
        foreach (var mean in new[] { 100, 150, 900 })
        {
            await PushProbabilityAsync(1, mean);
        }

        Assert.Equal("worse: loss.mean went from 100 to 900", GetLeads().Last());
    }

    [Fact]
    public async Task An_unchanged_negative_mean_is_not_reported_again()
    {
        await PushProbabilityAsync(0.3, mean: -100);
        await PushProbabilityAsync(0.3, mean: -100);

        Assert.Single(_monitor.Alerts);
    }

    [Fact]
    public async Task A_drift_of_the_mean_adds_up_while_the_probability_falls()
    {
        await PushProbabilityAsync(1, mean: 100);
        var monitor = _monitor.Stored.Value!;
        var drifted = new RunProgress.Completed(StatusReason.Breach, "", [ReadProbability(0.99, mean: 150)]);

        var later = monitor.Remember(drifted, isReported: false, monitor.Breaches[0].Time.AddDays(2));

        Assert.Single(later.DescribeWorsening([ReadProbability(0.99, mean: 210)]));
    }

    [Fact]
    public async Task A_realised_loss_leads_an_alert_when_it_grows_and_cannot_vanish_unconfirmed()
    {
        foreach (var loss in new[] { 0, 150e3, 154e3, 158e3, 431e6 })
        {
            _monitor.BookFigures = [Figures.Dollars(ProtocolAnswers.InitialBadDebt, "loss", loss)];
            await PushLossAsync(1000);
        }

        string[] moves = ["0 USD to 150k", "150k USD to 158k", "158k USD to 431M"];
        Assert.Equal(moves.Select(move => $"{move} USD"), GetLeads().Skip(1).Select(lead => lead.Split("from ")[1]));
        Assert.StartsWith(GetLeads().Last(), _monitor.Stored.Value!.Assess(_monitor.Now).Reason);
        _monitor.BookFigures = [];
        await PushLossAsync(0);
        Assert.Equal(MonitorState.Fail, await _monitor.GetStateAsync());
        await ConfirmAsync();
        Assert.Equal(MonitorState.Pass, await _monitor.GetStateAsync());
        Assert.Matches("confirmed.*to none.*was fail", GetLeads().Last());
        Assert.Contains(await _monitor.ReadHistoryAsync(), entry => entry.Reason == GetLeads().Last());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_deepening_depeg_alerts_with_its_price_and_needs_another_confirmation(bool isReconciled)
    {
        async Task ExpectAsync(MonitorState state, params double[] prices)
        {
            foreach (var price in prices)
            {
                Assert.Equal(state, await PushMarketAsync(market => market.SetPrice("USDC", price)));
            }
        }

        _monitor.IsReconciled = isReconciled;
        await ExpectAsync(MonitorState.Pass, 1, 0.985);
        await ExpectAsync(MonitorState.Open, 0.97, 0.965, 0.8);
        await ConfirmAsync();
        await ExpectAsync(MonitorState.Pass, 0.79);
        await ExpectAsync(MonitorState.Open, 0.78, 0.6);
        await ExpectAsync(MonitorState.Pass, 1);
        await ExpectAsync(MonitorState.Open, 0.9);
        var prices = GetLeads().Where(lead => lead.EndsWith(" USD")).Select(lead => lead.Split(' ')[^2]);
        Assert.Equal(["0.97", "0.8", "0.78", "0.6", "0.9"], prices);
    }

    [Theory]
    [InlineData("WETH", 2000, "USD", MonitorState.Fail)]
    [InlineData("USDC", 0.001, "USD", MonitorState.Fail)]
    [InlineData("WBTC", 1000, "ALT", MonitorState.Pass)]
    [InlineData("DAI", 0.2, "USD", MonitorState.Pass)]
    public async Task A_price_or_a_factor_jumps_only_if_the_holding_matters(
        string asset, double price, string factor, MonitorState expected)
    {
        _monitor.IsReconciled = true;
        await PushMarketAsync(market => market.Borrow("DAI", 50, "USDC", 1), loss: 1000);
        Assert.Equal(expected, await PushMarketAsync(market =>
        {
            market.Borrow("DAI", 50, "USDC", 1);
            market.Reserves[asset] = new(price, 0.8, factor);
        }));
    }

    [Fact]
    public async Task Departing_dust_and_loans_under_water_do_not_withhold_a_pass()
    {
        await PushMarketAsync(
            market => Array.ForEach([1, 2, 3, 4, 5, 6], debt => market.Borrow("WETH", 50, "USDC", debt)));
        Assert.Equal(MonitorState.Pass, await PushMarketAsync(market => market.Borrow("WETH", 1e5, "USDC", 81e3)));
        await PushMarketAsync(market =>
        {
            market.Borrow("WETH", 1e5, "USDC", 1e4);
            market.Borrow("WETH", 1e5, "USDC", 82e3);
        });
        Assert.Contains("under water", Assert.Single(GetLeads()));
    }

    [Fact]
    public async Task An_update_is_reported_to_a_webhook_that_it_drops()
    {
        await PushLossAsync(0);
        await DropWebhooksAsync();
        Assert.Contains("was updated and no longer alerts", Assert.Single(GetLeads()));
        Assert.Contains("was updated", _monitor.Stored.Value!.LastEvaluation!.Reason);
    }

    [Fact]
    public async Task The_alerts_of_a_dropped_webhook_do_not_wait_for_ever()
    {
        _monitor.Refuses = _ => true;
        await PushLossAsync(1000);
        await DropWebhooksAsync();
        for (var attempt = 0; attempt < 10; attempt++)
        {
            await _monitor.RunAfterAsync(TimeSpan.FromMinutes(5));
        }

        Assert.Equal(0, _monitor.Stored.Value!.CountPending());
    }

    private async Task DropWebhooksAsync()
    {
        var old = _monitor.Stored.Value!;
        var updated = old with { Definition = old.Definition with { Webhooks = [] } };
        await _monitor.Stored.UpdateAsync(_ => old.Redefine(updated, _monitor.Now));
        await _monitor.RunAsync();
    }

    private IEnumerable<string> GetLeads() => _monitor.Alerts.Select(alert => alert.Text.Split('\n')[1]);

    private async Task<MonitorState> PushMarketAsync(Action<TestMarket> change, int loss = 0)
    {
        var market = new TestMarket("cdp-lending");
        change(market);
        var (content, tables) = market.TakeSnapshot(_monitor.Now);
        var instance = SnapshotRules.Bind(content, tables, MonitoringCluster.Catalog);
        _monitor.BookFigures = ProtocolAnswers.Compute(instance).Figures;
        _monitor.Warnings = content.Warnings!;
        await PushLossAsync(loss);
        return await _monitor.GetStateAsync();
    }

    private async Task ConfirmAsync()
    {
        // The second call stands for a client's retry.
        var evaluation = _monitor.Stored.Value!.LastEvaluation!.Number;
        await _monitor.Stored.UpdateAsync(record => record!.Confirm(evaluation, _monitor.Now));
        await _monitor.Stored.UpdateAsync(record => record!.Confirm(evaluation, _monitor.Now));
        await _monitor.RunAsync();
    }

    /// <summary>Evaluates a snapshot whose loss has the limits 100 and 10,000.</summary>
    private static LimitReading ReadProbability(double probability, int mean) =>
        new("loss.prob < 10 %", "loss.prob", "<", 0.1, "fraction", Verdict.Fail)
        {
            Value = probability,
            Mean = mean,
            MeanText = $"{mean}",
        };

    private Task PushProbabilityAsync(double probability, int mean)
    {
        _monitor.Outcome = _ =>
            new RunProgress.Completed(StatusReason.Breach, "", [ReadProbability(probability, mean)]);
        return _monitor.PushAndRunAsync(StatusReason.Breach);
    }

    private Task PushLossAsync(int loss, params string[] warnings)
    {
        LimitReading Read(int limit) =>
            new($"loss < {limit}", "loss", "<", limit, "USD", loss < limit ? Verdict.Pass : Verdict.Fail)
            {
                Value = loss,
                ValueText = $"{loss}",
            };
        var status = loss < 100 ? StatusReason.Checked : StatusReason.Breach;
        _monitor.Outcome = _ => new RunProgress.Completed(status, "", [Read(100), Read(10_000)])
        {
            Warnings = warnings,
        };
        return _monitor.PushAndRunAsync(status);
    }
}
