using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The exploration of a tactic space on common paths: a design, followed by a pattern search.</summary>
/// <remarks>
/// Each round of the pattern search polls the neighbours of the best tactic of each goal, and then combines all moves
/// that helped (Hooke and Jeeves, 1961). The step halves after every round.
/// </remarks>
internal sealed class TacticExplorer(AttackTarget target, SearchSize size, TrialRunner runner, TacticGoal[] goals)
{
    private const double FirstStep = 1.0 / 6;
    private const double LastStep = 1.0 / 400;

    private readonly List<TacticTrial> _trials = [];

    /// <summary>
    /// The dimensions that had no effect, each with the switches and choices under which it had none.
    /// </summary>
    private readonly HashSet<(int Dimension, string Choices)> _inert = [];

    /// <summary>Lets idle workers start the design, which depends on no result.</summary>
    public static Guess? AnticipateDesign(AttackTarget target, SearchSize size, TrialRunner runner) =>
        runner.Anticipate(Chance.Likely, ToRequests(target, size, ListDesign(target, size)));

    /// <summary>Lets idle workers start the continuation of the design.</summary>
    public static Guess? AnticipateContinuation(AttackTarget target, SearchSize size, TrialRunner runner) =>
        runner.Anticipate(Chance.Possible, ToRequests(target, size, ListContinuation(target, size)));

    /// <summary>Runs the design. Returns the number of trials at which the pattern search must end.</summary>
    public int Survey()
    {
        Run(ListDesign(target, size));
        var limit = _trials.Count + size.Refinements;
        if (goals[0].FindBest(_trials) is null)
        {
            // Without a harmful tactic there is nothing to refine, so the design continues.
            Run(ListContinuation(target, size));
        }

        return limit;
    }

    /// <summary>Runs the pattern search. Returns every distinct tactic tried, in the order of evaluation.</summary>
    public IReadOnlyList<TacticTrial> Refine(int limit)
    {
        var step = FirstStep;
        while (step >= LastStep && _trials.Count < limit)
        {
            // While the best tactics stay the same, the later polls are known.
            var centres = FindCentres();
            var later = ListPolls(centres, step / 2).Take(limit - _trials.Count);
            using var guess = runner.Anticipate(Chance.Possible, ToRequests(target, size, later));
            do
            {
                Poll(centres, step);
                step /= 2;
            }
            while (step >= LastStep && _trials.Count < limit && FindCentres().SequenceEqual(centres));
        }

        return _trials;
    }

    private static IEnumerable<Tactic> ListDesign(AttackTarget target, SearchSize size) =>
        ListPoints(target, size.DesignPoints).Append(target.Space.Written)
            .Append(target.Space.Written with { IsGated = false });

    private static IEnumerable<Tactic> ListContinuation(AttackTarget target, SearchSize size) =>
        ListPoints(target, size.DesignPoints + size.Refinements / 2);

    private static IEnumerable<Tactic> ListPoints(AttackTarget target, int count) =>
        TacticDesign.Create(target.Space, count, unchecked(target.Campaign.Seed + target.SeedOffset));

    private static IEnumerable<TrialRequest> ToRequests(AttackTarget aim, SearchSize size, IEnumerable<Tactic> all) =>
        all.Select(tactic => new TrialRequest(aim, tactic, size.Paths, TrialStage.Search));

    private List<Centre> FindCentres()
    {
        var centres = SelectGoals().Select(goal => goal.FindBest(_trials) is { } best ? new Centre(goal, best) : null);
        return [.. centres.OfType<Centre>()];
    }

    private IEnumerable<Tactic> ListPolls(List<Centre> centres, double firstStep)
    {
        for (var step = firstStep; step >= LastStep; step /= 2)
        {
            foreach (var move in centres.SelectMany(centre => GetMoves(centre.Trial.Tactic, step)))
            {
                yield return move.Tactic;
            }
        }
    }

    private void Poll(List<Centre> centres, double step)
    {
        var polls = centres.ConvertAll(centre => GetMoves(centre.Trial.Tactic, step));
        var neighbours = Run(polls.SelectMany(moves => moves, (_, move) => move.Tactic));
        var combined = new List<Tactic>();
        var first = 0;
        foreach (var ((goal, centre), moves) in centres.Zip(polls))
        {
            var improved = Combine(goal, centre, moves.Zip(neighbours.Skip(first)));
            combined.AddRange([improved, .. ContinueToEnds(centre.Tactic, improved)]);
            first += moves.Count;
        }

        Run(combined);
    }

    /// <summary>
    /// Returns the goals to pursue. Once a tactic pays, the search needs no cheaper breach. Until then, no tactic
    /// serves the goal of harm that pays.
    /// </summary>
    private IEnumerable<TacticGoal> SelectGoals() =>
        [goals[0], goals[1].FindBest(_trials) is null ? goals[2] : goals[1]];

    private List<Move> GetMoves(Tactic centre, double step)
    {
        var moves = new List<Move>();
        foreach (var (index, dimension) in target.Space.Dimensions.Index())
        {
            var position = centre.Positions[index] ?? dimension.GetPosition(dimension.Written);
            var isInert = _inert.Contains((index, GetChoices(centre)));
            var neighbours = isInert ? [] : dimension.GetNeighbours(position, step);
            moves.AddRange(neighbours.Select(neighbour => new Move(index, centre.With(index, neighbour))));
        }

        return [.. moves, new Move(null, centre with { IsGated = !centre.IsGated })];
    }

    /// <summary>Returns the tactic that takes the best move in every dimension at once.</summary>
    private Tactic Combine(TacticGoal goal, TacticTrial centre, IEnumerable<(Move Move, TacticTrial? Trial)> polled)
    {
        var combined = centre.Tactic;
        foreach (var moves in polled.GroupBy(entry => entry.Move.Dimension, entry => entry.Trial))
        {
            var best = goal.FindBest(moves.Prepend(centre))!.Tactic;
            if (moves.Key is not { } dimension)
            {
                combined = combined with { IsGated = best.IsGated };
                continue;
            }

            combined = combined.With(dimension, best.Positions[dimension]);
            if (moves.All(trial => trial is not null && trial.HasSameOutcome(centre)))
            {
                _inert.Add((dimension, GetChoices(centre.Tactic)));
            }
        }

        return combined;
    }

    /// <summary>Continues each move to the end of its range, which the shrinking steps might never reach.</summary>
    private IEnumerable<Tactic> ContinueToEnds(Tactic centre, Tactic improved)
    {
        foreach (var (index, dimension) in target.Space.Dimensions.Index().Where(entry => !entry.Item.IsDiscrete))
        {
            if (improved.Positions[index] is { } position && position != centre.Positions[index])
            {
                var before = centre.Positions[index] ?? dimension.GetPosition(dimension.Written);
                yield return improved.With(index, position > before ? 1 : 0);
            }
        }
    }

    private string GetChoices(Tactic tactic)
    {
        var choices = target.Space.Dimensions.Zip(tactic.Positions).Where(pair => pair.First.IsDiscrete);
        return $"{tactic.IsGated} {string.Join(' ', choices.Select(pair => (long)pair.First.GetValue(pair.Second)))}";
    }

    private IReadOnlyList<TacticTrial?> Run(IEnumerable<Tactic> tactics)
    {
        var trials = runner.Run(ToRequests(target, size, tactics));
        _trials.AddRange([.. trials.OfType<TacticTrial>().Except(_trials)]);
        return trials;
    }

    /// <summary>The best trial of a goal.</summary>
    private sealed record Centre(TacticGoal Goal, TacticTrial Trial);

    /// <summary>A change of one dimension, or of the gate if the dimension is null.</summary>
    private sealed record Move(int? Dimension, Tactic Tactic);
}
