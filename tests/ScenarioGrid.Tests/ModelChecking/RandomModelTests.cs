using System.Collections.Immutable;
using System.Numerics;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.ModelChecking;
using Xunit.Abstractions;
using static ScenarioGrid.Tests.ModelChecking.ReferenceFormula;

namespace ScenarioGrid.Tests.ModelChecking;

/// <summary>The compiled checker against <see cref="ReferenceChecker"/> on random models.</summary>
[Trait("Run", "Nightly")]
public class RandomModelTests(ITestOutputHelper output)
{
    private const int MaxStates = 300;

    /// <summary>Number of seeds for each test. Set CsCheck_Iter above 100 to search further.</summary>
    private static readonly int Seeds = 3 * (int)Check.Iter;

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(SymmetryUse.None)]
    [InlineData(SymmetryUse.Valid)]
    [InlineData(SymmetryUse.PossiblyBroken)]
    public void The_checker_agrees_with_the_reference_interpreter(SymmetryUse symmetry)
    {
        var seen = new List<string>();
        for (var seed = 0; seed < Seeds; seed++)
        {
            var source = new RandomModel(seed, symmetry);
            try
            {
                seen.AddRange(Compare(source, threads: 1 + (seed % 3)));
            }
            catch (Exception e)
            {
                throw new InvalidOperationException($"seed {seed}:\n{source.Text}", e);
            }
        }

        // The comparison means little unless the random models produce every kind of result.
        output.WriteLine(string.Join('\n', seen.Order().CountBy(result => result)));
        string[] required =
        [
            "plain holds", "plain BROKEN", "implication not tested", "goal reached", "goal cannot be reached",
            "response holds", "response BROKEN", "response not tested", "deadlock holds", "deadlock BROKEN",
            "action0 not tested", "division BROKEN", "range BROKEN", "assignment BROKEN",
            symmetry == SymmetryUse.None ? "index BROKEN" : "states merged",
        ];
        Assert.Empty(required.Except(seen));
        Assert.Equal(symmetry == SymmetryUse.PossiblyBroken, seen.Contains("symmetry rejected"));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Compiled_formulas_have_the_exact_value_in_every_state()
    {
        const long Prime = 1_000_000_007;
        for (var seed = 0; seed < Seeds; seed++)
        {
            var source = new RandomModel(seed, SymmetryUse.None);
            var formula = source.Integer(4, []);
            var variables = source.Variables.Where(variable => variable.Name != "padding").ToArray();
            var declarations = source.VariablesText.Split('\n').Where(line => !line.Contains("padding"));
            var text = $"variables:\n{string.Join('\n', declarations)}\n  r: -{Prime}..{Prime}\n"
                + $"actions: {{a: true -> r = 0}}\ninvariants:\n  exact: \"{formula.Text} % {Prime} = r\"";
            var model = ModelTests.Read(text);
            var random = new PCG(1, (ulong)seed);
            for (var sample = 0; sample < 40; sample++)
            {
                var state = UInt128.Zero;
                foreach (var variable in variables)
                {
                    for (var i = 1; i <= Math.Max(1, variable.Length); i++)
                    {
                        var value = variable.Low + random.Next((uint)(variable.High - variable.Low + 1));
                        state = model.Layout.With(state, variable.Name, i, value);
                    }
                }

                var reference = new ReferenceState(Unpack(model, variables, state), 1);
                if (ReferenceChecker.IsUndefined(reference, formula))
                {
                    Assert.Throws<EvaluationException>(() => model.Rules[0].IsTrue((ulong)state, 0));
                    continue;
                }

                var expected = formula.Evaluate(reference.Values);
                state = model.Layout.With(state, "r", 1, (long)(expected % Prime));
                Assert.True(model.Rules[0].IsTrue((ulong)state, 0),
                    $"seed {seed}: {formula.Text} must be {expected} for {string.Join(' ', reference.Values)}");
            }
        }
    }

    private static ImmutableSortedDictionary<string, BigInteger> Unpack(
        CheckModel model, RandomVariable[] variables, UInt128 state) =>
        ImmutableSortedDictionary.CreateRange(
            StringComparer.Ordinal,
            variables.SelectMany(variable => variable.Keys.Select((key, i) =>
                KeyValuePair.Create(key, (BigInteger)model.Layout.GetValue(state, variable.Name, i + 1)))));

    /// <summary>Asserts that both checkers agree, and returns the kinds of result that occurred.</summary>
    private static List<string> Compare(RandomModel source, int threads)
    {
        var reference = new ReferenceChecker(source, MaxStates);
        if (reference.States.Count > MaxStates)
        {
            return ["too many states"];
        }

        var problems = new DiagnosticBag();
        if (ModelTests.TryRead(source.Text, "", problems) is not { } model)
        {
            Assert.All(problems.Sorted(), problem => Assert.Contains("cannot be verified", problem.Message));
            Assert.Equal(SymmetryUse.PossiblyBroken, source.Symmetry);
            return ["symmetry rejected"];
        }

        var outcome = Exploration.Run(model, threads, maxStates: long.MaxValue, memory: 1 << 24, _ => { }, default);
        new Comparison(source, reference, model, outcome).AssertAgreement();
        List<string> results = [.. outcome.Rules.Select(rule => $"{rule.Name} {rule.Label}")];
        if (outcome.IsExhaustive && outcome.Progress.Distinct < reference.States.Count)
        {
            results.Add("states merged");
        }

        return results;
    }

    private sealed class Comparison(
        RandomModel source, ReferenceChecker reference, CheckModel model, CheckOutcome outcome)
    {
        private readonly ReferenceFormula _implication =
            Chain("or", Not(source.Implication.Premise), source.Implication.Conclusion);

        public void AssertAgreement()
        {
            bool HasError(ReferenceState state) => state.HasActionError
                || ReferenceChecker.IsUndefined(state, source.Invariant, _implication, source.Goal);

            if (reference.States.Exists(HasError))
            {
                Assert.False(outcome.IsExhaustive);
                AssertShortestTrace(outcome.Rules.Single(rule => rule.Kind == RuleKind.Error), HasError);
                Assert.DoesNotContain(outcome.Rules, rule => rule.Label is "holds" or "not tested");
                return;
            }

            Assert.True(outcome.IsExhaustive);
            var states = source.Symmetry == SymmetryUse.None
                ? reference.States.Count
                : reference.CountSymmetryClasses();
            Assert.Equal(states, outcome.Progress.Distinct);
            Assert.Equal(reference.States[^1].Distance, outcome.Progress.Depth);

            var isTested = reference.States.Exists(state => source.Implication.Premise.IsTrue(state.Values));
            AssertRule("plain", state => !source.Invariant.IsTrue(state.Values), "BROKEN", "holds");
            AssertRule("implication", s => !_implication.IsTrue(s.Values), "BROKEN", isTested ? "holds" : "not tested");
            AssertRule("goal", state => source.Goal.IsTrue(state.Values), "reached", "cannot be reached");
            AssertRule("deadlock", state => state.Steps.Count == 0, "BROKEN", "holds");

            var enabled = reference.States.SelectMany(state => state.Steps).Select(step => step.Action);
            Assert.Equal(
                source.Actions.Select(action => action.Name).Except(enabled),
                outcome.Rules.Where(rule => rule.Kind == RuleKind.Action).Select(rule => rule.Name));
            AssertLeadsTo();
        }

        private void AssertRule(string name, Predicate<ReferenceState> isDeciding, string ifFound, string otherwise)
        {
            var rule = outcome.Rules.Single(rule => rule.Name == name);
            var isFound = reference.States.Exists(isDeciding);
            Assert.Equal(isFound ? ifFound : otherwise, rule.Label);
            if (isFound)
            {
                AssertShortestTrace(rule, isDeciding);
            }
        }

        private void AssertLeadsTo()
        {
            var (premise, consequence) = source.LeadsTo;
            var rule = outcome.Rules.Single(rule => rule.Kind == RuleKind.LeadsTo);
            var error = outcome.Rules.SingleOrDefault(rule => rule.Kind == RuleKind.Error);
            bool HasError(ReferenceState state) => ReferenceChecker.IsUndefined(state, premise, consequence);
            Assert.Equal(reference.States.Exists(HasError), error is not null);
            if (error is not null)
            {
                AssertShortestTrace(error, HasError);
                Assert.Equal("not proven", rule.Label);
                return;
            }

            var starts = reference.States.FindAll(state => premise.IsTrue(state.Values));
            var avoiding = reference.StatesThatCanAvoid(consequence);
            if (!starts.Exists(avoiding.Contains))
            {
                Assert.Equal(starts.Count == 0 ? "not tested" : "holds", rule.Label);
                return;
            }

            Assert.Equal("BROKEN", rule.Label);
            var waiting = Enumerable.Reverse(Replay(rule)).TakeWhile(avoiding.Contains);
            Assert.Contains(waiting, starts.Contains);
        }

        private void AssertShortestTrace(RuleOutcome rule, Predicate<ReferenceState> isDeciding)
        {
            var execution = Replay(rule);
            Assert.True(isDeciding(execution[^1]), $"the trace of {rule.Name} ends in the wrong state");
            Assert.Equal(reference.States.Find(isDeciding)!.Distance, execution.Count);
        }

        /// <summary>Follows the actions of a trace in the reference, and asserts that all states match.</summary>
        private List<ReferenceState> Replay(RuleOutcome rule)
        {
            List<ReferenceState> execution = [reference.States[0]];
            foreach (var step in rule.Trace.Skip(1))
            {
                execution.Add(execution[^1].Steps.Single(candidate => candidate.Instance == step.Action).To);
            }

            Assert.Equal(
                execution.Select(state => string.Join(' ', state.Values)),
                rule.Trace.Select(step => string.Join(' ', Unpack(model, source.Variables, step.State))));
            return execution;
        }
    }
}
