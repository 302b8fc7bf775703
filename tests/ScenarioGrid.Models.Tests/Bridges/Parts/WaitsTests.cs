using ScenarioGrid.Models.Bridges;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Bridges.Parts;

/// <summary>Compares a bridge with a queue of single transfers, one of which is requested every minute.</summary>
public class WaitsTests
{
    private const int Day = 1440;
    private const int Horizon = 8 * Day;
    private const int Finality = 16;
    private const double DailyDemand = 1e6;
    private const double Capacity = 2e6;
    private const double DailyRefill = 3e6;
    private const double DailyLimit = 4e6;

    public enum Pattern
    {
        Steady,
        Rush,
        Bursts,
        LateRush,
    }

    [Theory]
    [InlineData(Limiter.None, Pattern.Bursts, 0, 30, 20)]
    [InlineData(Limiter.TokenBucket, Pattern.Rush, 0, 0, 0)]
    [InlineData(Limiter.TokenBucket, Pattern.Bursts, 0, 0, 0)]
    [InlineData(Limiter.TokenBucket, Pattern.LateRush, 0, 0, 0)]
    [InlineData(Limiter.TokenBucket, Pattern.Steady, 0, 24, 96)]
    [InlineData(Limiter.TokenBucket, Pattern.Rush, 0, 24, 36)]
    [InlineData(Limiter.TokenBucket, Pattern.Rush, 0, 60, 10)]
    [InlineData(Limiter.TokenBucket, Pattern.Rush, 0, 60, 48)]
    [InlineData(Limiter.TokenBucket, Pattern.Rush, 0, 100, 48)]
    [InlineData(Limiter.TokenBucket, Pattern.Bursts, 0, 80, 40)]
    [InlineData(Limiter.Governor, Pattern.Rush, 0, 0, 0)]
    [InlineData(Limiter.Governor, Pattern.LateRush, 0, 0, 0)]
    [InlineData(Limiter.Governor, Pattern.Bursts, 0.2, 0, 0)]
    [InlineData(Limiter.Governor, Pattern.Steady, 0.3, 48, 10)]
    [InlineData(Limiter.Governor, Pattern.Rush, 0, 44, 48)]
    [InlineData(Limiter.Both, Pattern.Rush, 0, 0, 0)]
    [InlineData(Limiter.Both, Pattern.Rush, 0.2, 0, 0)]
    [InlineData(Limiter.Both, Pattern.Bursts, 0.2, 80, 40)]
    public void Delays_and_their_cost_match_a_queue_of_single_transfers(
        Limiter limiter, Pattern pattern, double largeShare, int stopHour, int stoppedHours)
    {
        var setting = new Setting(limiter, pattern, largeShare, 60 * stopHour, 60 * stoppedHours);
        var expected = FollowTransfers(setting);

        // A governor's window has 25 whole hours, and its wait is forecast at the end of each tick.
        var tolerance = setting.HasGovernor ? 0.15 : 0.05;
        foreach (var actual in new[] { Simulate(setting, 5, haltsChain: true), Simulate(setting, 120, false) })
        {
            double[] ratios =
                [actual.Mean / expected.Mean, actual.Longest / expected.Longest, actual.Cost / expected.Cost];
            Assert.True(ratios.All(ratio => Math.Abs(ratio - 1) < tolerance), $"{actual} instead of {expected}");
        }
    }

    private static Result Simulate(Setting setting, int tickMinutes, bool haltsChain)
    {
        var limits = new OutflowLimitParameters
        {
            Limit = setting.Limiter, BucketCapacity = new(Capacity), BucketRate = new(DailyRefill / 86_400),
            DailyLimit = new(DailyLimit),
        };
        var parameters = new MultisigBridge.Parameters
        {
            Keys = new() { KeyCompromise = new(0), CommonCause = new(0) },
            Attendance = new() { Availability = new(1), SigningTime = new(0) },
        };
        var bridge = new MultisigBridge(parameters with
        {
            Escrow = new()
            {
                Limits = limits, Outflow = new(DailyDemand / 86_400), TransferSize = new(10), CapitalCost = new(1),
                LargeShare = new(setting.LargeShare), Bugs = new() { BugRate = new(0) },
            },
        });
        var escrow = bridge.Escrow;
        var harness = new Harness(bridge, seconds: 60 * tickMinutes).Start();
        var total = 0.0;
        var longest = 0.0;
        for (var minute = 0; minute < Horizon; minute += tickMinutes)
        {
            harness.Set(escrow.ChainIsUp, setting.IsStopped(minute) && haltsChain ? 0 : 1);
            harness.Set(escrow.Halted, setting.IsStopped(minute) && !haltsChain ? 1 : 0);
            harness.Set(escrow.OutflowMultiple, setting.GetMultiple(minute)).Step();
            total += escrow.Delay.Span[0] / 60 * tickMinutes;
            longest = Math.Max(longest, escrow.DelayMax.Span[0] / 60);
        }

        return new Result(total / Horizon, longest, escrow.LivenessCost.Span[0] * Tick.SecondsPerYear / 60);
    }

    private static Result FollowTransfers(Setting setting)
    {
        var queue = new Queue<(int Minute, double Share)>();
        var counted = new double[3 * Horizon];
        var tokens = Capacity;
        var room = DailyLimit;
        var result = new Result(0, 0, 0);
        var held = new Queue<(int Minute, double Share)>();
        for (var now = 0; now < 2 * Horizon; now++)
        {
            tokens = Math.Min(tokens + DailyRefill / Day, Capacity);
            room += counted[now];
            if (now < Horizon)
            {
                queue.Enqueue((now, 1 - setting.LargeShare));
            }

            if (now is >= Day and < Horizon + Day && setting.LargeShare > 0)
            {
                held.Enqueue((now - Day, setting.LargeShare));
            }

            while (!setting.IsStopped(now) && queue.Count + held.Count > 0)
            {
                // The bucket serves transfers in the order in which their holds ended, unless the governor blocks one.
                var isBlocked = !queue.TryPeek(out var next)
                    || (setting.HasGovernor && room <= 0 && now - next.Minute < Day);
                var isHeld = held.Count > 0 && (isBlocked || held.Peek().Minute + Day <= next.Minute);
                if ((isBlocked && !isHeld) || (setting.HasBucket && tokens <= 0))
                {
                    break;
                }

                var (minute, share) = isHeld ? held.Dequeue() : queue.Dequeue();
                var value = share * setting.GetMultiple(minute) * DailyDemand / Day;
                tokens -= value;
                if (now - minute < Day)
                {
                    room -= value;
                    counted[now + Day] += value;
                }

                var delay = now - minute + Finality;
                var cost = result.Cost + value * (Math.Min(now, Horizon) - minute + Finality);
                result = new Result(result.Mean + share * delay / Horizon, Math.Max(result.Longest, delay), cost);
            }
        }

        return result;
    }

    /// <summary>Delays in minutes, and their cost in dollar minutes.</summary>
    private readonly record struct Result(double Mean, double Longest, double Cost);

    private sealed record Setting(Limiter Limiter, Pattern Pattern, double LargeShare, int Stop, int StoppedMinutes)
    {
        public bool HasGovernor => Limiter is Limiter.Governor or Limiter.Both;

        public bool HasBucket => Limiter is Limiter.TokenBucket or Limiter.Both;

        public bool IsStopped(int minute) => minute >= Stop && minute < Stop + StoppedMinutes;

        public double GetMultiple(int minute) => Pattern switch
        {
            Pattern.Rush when minute / Day == 1 => 10,
            Pattern.LateRush when minute >= Horizon - Day / 2 => 20,
            Pattern.Bursts when minute / 120 % 19 == 3 => 25 + minute / 120 % 5 * 12,
            Pattern.Bursts => minute / 120 % 3 * 0.3,
            _ => 1,
        };
    }
}
