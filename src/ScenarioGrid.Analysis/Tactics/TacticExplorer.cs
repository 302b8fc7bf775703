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

    /// <summary>Returns every distinct tactic that was tried, in the order of evaluation.</summary>
    public IReadOnlyList<TacticTrial> Explore()
    {
        var space = target.Space;
        var seed = unchecked(target.Campaign.Seed + target.SeedOffset);
        var design = TacticDesign.Create(space, size.DesignPoints, seed);
        Run([.. design, space.Written, space.Written with { IsGated = false }]);
        var limit = _trials.Count + size.Refinements;
        if (goals[0].FindBest(_trials) is null)
        {
            // Without a harmful tactic there is nothing to refine, so the design continues.
            Run([.. TacticDesign.Create(space, size.DesignPoints + size.Refinements / 2, seed)]);
        }

        for (var step = FirstStep; step >= LastStep && _trials.Count < limit; step /= 2)
        {
            var centres = SelectGoals().Select(goal => (Goal: goal, Trial: goal.FindBest(_trials)))
                .Where(centre => centre.Trial is not null)
                .ToArray();
            var polls = centres.Select(centre => GetMoves(centre.Trial!.Tactic, step)).ToArray();
            var neighbours = Run([.. polls.SelectMany(moves => moves).Select(move => move.Tactic)]);
            var combined = new List<Tactic>();
            var first = 0;
            foreach (var ((goal, centre), moves) in centres.Zip(polls))
            {
                var improved = Combine(goal, centre!, moves.Zip(neighbours.Skip(first)));
                combined.AddRange([improved, .. ContinueToEnds(centre!.Tactic, improved)]);
                first += moves.Count;
            }

            Run(combined);
        }

        return _trials;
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

    private IReadOnlyList<TacticTrial?> Run(IReadOnlyList<Tactic> tactics)
    {
        var requests = tactics.Select(tactic => new TrialRequest(target, tactic, size.Paths, TrialStage.Search));
        var trials = runner.Run(requests);
        _trials.AddRange([.. trials.OfType<TacticTrial>().Except(_trials)]);
        return trials;
    }

    /// <summary>A change of one dimension, or of the gate if the dimension is null.</summary>
    private sealed record Move(int? Dimension, Tactic Tactic);
}
