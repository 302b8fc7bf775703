using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Scheduling;
using Xunit.Abstractions;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>Tests of the scheduler's speed, and of its response to single faults, in virtual time.</summary>
[Trait("Length", "Long")]
public sealed class SchedulingTests(ITestOutputHelper output)
{
    private static readonly SimulationOptions Sweep = new()
    {
        Clients = 1, MinCells = 200, MaxCells = 200, CellSeconds = 0.3, MayFail = false,
    };

    private static readonly SimulationOptions TwoOwners = Sweep with
    {
        Silos = 4, Slots = 8, Clients = 2, MinCells = 99, MaxCells = 99, CellSeconds = 10, SliceSeconds = 2,
        Priorities = [Priority.Normal, Priority.Normal],
    };

    private static readonly SimulationOptions Decision = Sweep with { MinCells = 5, MaxCells = 5, Cases = 48 };

    [Fact]
    [Trait("Run", "Nightly")]
    public void A_thousand_workers_are_nearly_as_fast_as_a_perfect_queue_and_need_few_store_requests()
    {
        var simulation = new Simulation(1, Sweep with
        {
            Silos = 32, Slots = 32, MinCells = 4095, MaxCells = 4095, CellSeconds = 5, SliceSeconds = 10,
        });
        Assert.Null(simulation.Run());

        var queue = new PriorityQueue<double, double>(Enumerable.Repeat((0.0, 0.0), 1024));
        foreach (var seconds in simulation.Durations)
        {
            var end = queue.Dequeue() + seconds;
            queue.Enqueue(end, end);
        }

        var store = simulation.Store;
        var elapsed = store.Checker.LastResultAt - store.Checker.AcceptedAt;
        var efficiency = queue.UnorderedItems.Max(worker => worker.Element) / elapsed;
        output.WriteLine($"efficiency={efficiency} writes={store.Writes} requests={store.Requests}");
        Assert.InRange(efficiency, 0.85, 1);
        Assert.InRange(store.Writes, 1, 2 * 4096);
        Assert.InRange(store.Requests, 1, 5 * 4096);
        Assert.Equal(0, simulation.Repeated);
    }

    [Theory]
    [InlineData(FaultKind.Crash), InlineData(FaultKind.Pause), InlineData(FaultKind.Disconnect)]
    [InlineData(FaultKind.PartitionOneWay), InlineData(FaultKind.SecondActivation)]
    public void A_fault_of_the_coordinator_stalls_a_campaign_for_at_most_15_seconds(FaultKind fault)
    {
        for (var seed = 1; seed <= 3; seed++)
        {
            var simulation = Start(seed, Sweep, tasks: 60 * seed);
            var node = GetSilo(simulation, isCoordinator: true).Node;
            var others = simulation.LiveSilos.Select(silo => silo.Node).Except([node]);
            Action inject = fault switch
            {
                FaultKind.Crash => node.Crash,
                FaultKind.Pause => () => node.Pause(TimeSpan.FromSeconds(40)),
                FaultKind.Disconnect => () => node.DropsRequests = true,
                FaultKind.PartitionOneWay => () => node.Unreachable.UnionWith(others),
                _ => GetSilo(simulation, isCoordinator: false).ForgetActivations,
            };

            inject();

            Assert.Null(simulation.Run());
            output.WriteLine($"stall={simulation.Store.Checker.LongestStall}");
            Assert.InRange(simulation.Store.Checker.LongestStall, 0, 15);
        }
    }

    [Fact]
    public void No_silo_exits_and_no_task_is_repeated_when_the_store_is_down_for_all()
    {
        var simulation = Start(1, Sweep, tasks: 50);
        var silos = simulation.LiveSilos;

        simulation.Store.Restart(downtime: TimeSpan.FromSeconds(40), lostPeriod: TimeSpan.Zero);

        Assert.Null(simulation.Run());
        Assert.Equal(silos, simulation.LiveSilos);
        Assert.Equal(0, simulation.Repeated);
    }

    /// <summary>With one silo, every crash also stops the coordinator.</summary>
    [Theory]
    [InlineData(1, 0.05), InlineData(2, 0.05), InlineData(3, 0.05), InlineData(2, 0.6), InlineData(3, 0.6)]
    public void A_poison_cell_crashes_three_silos_and_the_other_cells_complete(int silos, double cellSeconds)
    {
        for (var seed = 1; seed <= 8; seed++)
        {
            var simulation = new Simulation(seed, Sweep with
            {
                Silos = silos, Slots = 3, MinCells = 40, MaxCells = 40, CellSeconds = cellSeconds,
                PoisonCell = 5 * seed,
            });
            Assert.Null(simulation.Run());
            Assert.Equal((3, 0), (simulation.PoisonCrashes, simulation.Store.Checker.HealthyQuarantined));
        }
    }

    [Fact]
    public void A_poison_cell_of_another_owner_quarantines_no_healthy_cell()
    {
        for (var seed = 1; seed <= 5; seed++)
        {
            var simulation = new Simulation(seed, TwoOwners with { PoisonCell = 3 });
            Assert.Null(simulation.Run());
            Assert.InRange(simulation.PoisonCrashes, 2, 12);
            Assert.Equal(0, simulation.Store.Checker.HealthyQuarantined);
        }
    }

    /// <summary>
    /// Three kills can hit the same task by chance. The checker requires three deaths for each quarantine. The task is
    /// then the only suspect on its silo, so a kill cannot quarantine the other seven tasks there.
    /// </summary>
    [Fact]
    public void Random_kills_quarantine_no_more_healthy_cells_than_there_are_kills_after_the_second()
    {
        var options = TwoOwners with { Faults = [FaultKind.Crash], MeanFaultInterval = 20, FaultSeconds = 100 };
        for (var seed = 1; seed <= 3; seed++)
        {
            var simulation = new Simulation(seed, options);
            Assert.Null(simulation.Run());
            Assert.InRange(simulation.FaultsInjected, 2, 12);
            Assert.InRange(simulation.Store.Checker.HealthyQuarantined, 0, simulation.FaultsInjected - 2);
        }
    }

    /// <summary>With several silos, a task is taken over before the death of its previous silo is recorded.</summary>
    [Theory]
    [InlineData(1, 4), InlineData(2, 12), InlineData(3, 12), InlineData(4, 12)]
    [Trait("Run", "Nightly")]
    public void The_suspects_of_two_owners_do_not_run_together(int silos, int seeds)
    {
        var options = Sweep with
        {
            Silos = silos, Slots = 8, Clients = 2, MinCells = 3, MaxCells = 3, CellSeconds = 30, SliceSeconds = 2,
            PoisonCell = 0,
        };
        for (var seed = 1; seed <= seeds; seed++)
        {
            var simulation = new Simulation(seed, options);
            Assert.Null(simulation.Run());
            Assert.Equal((3, 0), (simulation.PoisonCrashes, simulation.Store.Checker.HealthyQuarantined));
        }
    }

    [Fact]
    public void The_coordinator_leaves_a_slow_silo()
    {
        var simulation = Start(1, Sweep with { MinCells = 1500, MaxCells = 1500 }, tasks: 1);
        var slow = GetSilo(simulation, isCoordinator: true);
        slow.Node.Slowness = 10;

        Assert.Null(simulation.RunUntil(() => !slow.Local.IsCoordinating));

        Assert.Equal(0, simulation.Store.Checker.Completed);
        Assert.Null(simulation.Run());
        Assert.InRange(simulation.Store.Checker.LongestStall, 0, 5);
    }

    [Fact]
    public void A_joining_silo_works_at_once()
    {
        var simulation = Start(1, Sweep, tasks: 20);
        var joinedAt = simulation.Loop.Seconds;
        var silo = new SimulatedSilo(simulation, "s9@1");

        Assert.Null(simulation.RunUntil(() => silo.Local.BusyWorkers == Sweep.Slots));
        Assert.InRange(simulation.Loop.Seconds - joinedAt, 0, 0.1);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void A_silo_that_drains_during_the_decision_causes_no_repetition(bool isCoordinator)
    {
        var simulation = Start(1, Decision, tasks: 20);

        GetSilo(simulation, isCoordinator).Drain();

        Assert.Null(simulation.Run());
        Assert.Equal((1, 0), (simulation.Store.Checker.Completed, simulation.Repeated));
        Assert.InRange(simulation.Store.Checker.LongestStall, 0, 2);
    }

    [Fact]
    public void No_stored_case_is_computed_again_after_the_loss_of_the_coordinator()
    {
        var simulation = Start(1, Decision, tasks: 35);
        var stored = simulation.Store.Checker.StoredCases.ToHashSet();

        GetSilo(simulation, isCoordinator: true).Node.Crash();

        Assert.Null(simulation.Run());
        Assert.InRange(stored.Count, 24, 47);
        Assert.DoesNotContain(simulation.Executions, task => task.Value > 1 && stored.Contains(-task.Key.Cell));
        Assert.Equal(1, simulation.Store.Checker.Completed);
    }

    [Fact]
    public void The_cases_of_a_slow_silo_are_hedged()
    {
        var simulation = Start(1, Decision, tasks: 20);

        GetSilo(simulation, isCoordinator: false).Node.Slowness = 1000;

        Assert.Null(simulation.Run());
        Assert.InRange(simulation.Store.Checker.LongestStall, 1, 6);
    }

    [Fact]
    public void A_silo_that_is_known_to_be_slow_does_not_delay_each_batch_of_a_decision()
    {
        static double MeasureSeconds(int silos, double slowness)
        {
            var simulation = Start(1, Sweep with { Silos = silos, CellSeconds = 0.2, Cases = 600 }, tasks: 10);
            GetSilo(simulation, isCoordinator: false).Node.Slowness = slowness;
            Assert.Null(simulation.Run());
            return simulation.Store.Checker.LastResultAt - simulation.Store.Checker.AcceptedAt;
        }

        // The slow silo's two cases are repeated after the other ten, which adds at most a fourth round to three.
        Assert.InRange(MeasureSeconds(silos: 3, slowness: 12) / MeasureSeconds(silos: 2, slowness: 1), 0, 1.5);
    }

    [Fact]
    public void A_decision_that_used_a_case_of_a_faulty_silo_is_repeated()
    {
        var simulation = Start(1, Decision with { FaultySilos = 1, WrongShare = 0, VerifiedShare = 1 }, tasks: 10);
        var faulty = GetSilo(simulation, isCoordinator: false).Node;

        faulty.WrongShare = 1;

        Assert.Null(simulation.Run());
        Assert.Equal([faulty.Name], simulation.Store.FaultySilos);
        Assert.True(simulation.Store.Checker is { Completed: 1, Decisions: [_, .., true] });
    }

    [Fact]
    public void A_retry_lets_a_third_silo_settle_the_disputed_cases()
    {
        var options = Decision with { Silos = 2, FaultySilos = 1, WrongShare = 0, VerifiedShare = 1 };
        var simulation = Start(1, options, tasks: 10);
        var faulty = GetSilo(simulation, isCoordinator: false).Node;
        faulty.WrongShare = 1;
        Assert.Null(simulation.RunUntil(() => simulation.Store.Checker.Disputed == 1));

        // Only the stored votes can now convict the silo.
        faulty.WrongShare = 0;
        Retry(simulation, new SimulatedSilo(simulation, "s9@1"));

        Assert.Equal([faulty.Name], simulation.Store.FaultySilos);
        Assert.True(simulation.Store.Checker is { Disputed: 1, Decisions: [.., true] });
    }

    [Fact]
    public void A_retry_that_changes_nothing_keeps_the_decision()
    {
        var simulation = new Simulation(1, Decision);
        Assert.Null(simulation.RunUntil(() => simulation.Store.Checker.Completed == 1));

        Retry(simulation, simulation.LiveSilos[0]);

        Assert.Single(simulation.Store.Checker.Decisions);
    }

    [Theory]
    [InlineData(1, 100), InlineData(2, 250)]
    public void Owners_share_the_cluster_equally_and_their_campaigns_by_priority(int owners, int lowPriorityTasks)
    {
        var options = Sweep with
        {
            Clients = 2, MinCells = 1000, MaxCells = 1000, CellSeconds = 1,
            Priorities = [Priority.Low, Priority.Normal], Owners = owners,
        };
        var simulation = Start(1, options, tasks: 200);
        var earlier = simulation.Executions.Keys.ToList();

        Assert.Null(simulation.RunUntil(() => simulation.ExecutedCells >= 700));

        var tasks = simulation.Executions.Keys.Except(earlier).CountBy(task => task.Campaign);
        Assert.InRange(tasks.Min(campaign => campaign.Value), 0.8 * lowPriorityTasks, 1.2 * lowPriorityTasks);
    }

    [Fact]
    public void A_result_that_is_larger_than_a_message_is_stored()
    {
        var simulation = new Simulation(
            1, Sweep with { MinCells = 1, MaxCells = 1, EstimatesPerCell = MessageSize.BatchBytes / 16 });

        Assert.Null(simulation.Run());
        Assert.Equal(1, simulation.Store.Checker.Completed);
    }

    [Fact]
    public void Cases_whose_requests_together_exceed_a_message_reach_all_workers_of_a_silo()
    {
        var small = Decision with { Silos = 1, Slots = 16, Cases = 12, CellSeconds = 5 };
        var control = new Simulation(1, small);
        var large = new Simulation(1, small with { RequestBytes = MessageSize.MaxBytes / 10 });

        Assert.Null(control.Run());
        Assert.Null(large.Run());
        Assert.Equal(12, large.Store.Checker.StoredCases.Count);
        Assert.InRange(large.Loop.Seconds, 0, control.Loop.Seconds + small.CellSeconds / 2);
    }

    /// <summary>Runs a simulation until some tasks have been computed.</summary>
    private static Simulation Start(int seed, SimulationOptions options, int tasks)
    {
        var simulation = new Simulation(seed, options);
        Assert.Null(simulation.RunUntil(() => simulation.ExecutedCells >= tasks));
        return simulation;
    }

    private static void Retry(Simulation simulation, SimulatedSilo gateway)
    {
        var campaign = simulation.Executions.Keys.First().Campaign;
        gateway.Node.Start(() => gateway.Service.RetryAsync(campaign, Caller.Local));
        Assert.Null(simulation.RunUntil(() => simulation.Store.Checker.Completed == 2));
    }

    private static SimulatedSilo GetSilo(Simulation simulation, bool isCoordinator) =>
        simulation.LiveSilos.First(silo => silo.Local.IsCoordinating == isCoordinator);
}
