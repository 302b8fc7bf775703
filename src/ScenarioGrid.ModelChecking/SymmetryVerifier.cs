using ScenarioGrid.Engine.Formulas;

namespace ScenarioGrid.ModelChecking;

/// <summary>Proves that formulas and actions are invariant under permutations of symmetric arrays.</summary>
/// <remarks>
/// One transposition and one rotation generate all permutations of a group, so it suffices to test these two. Two terms
/// count as equal if they have the same normal form, in which the operands of commutative operations are sorted. The
/// test is sound but not complete: it can reject a model that is symmetric for a deeper reason. The initial state is
/// always symmetric, because all elements of an array start with the same value.
/// </remarks>
internal sealed class SymmetryVerifier
{
    private readonly List<Permutation> _generators = [];
    private readonly Dictionary<string, int> _normalForms = new(StringComparer.Ordinal);
    private readonly Dictionary<Term, int> _knownTerms = [];

    /// <param name="groups">Groups of equally long arrays. No array occurs twice.</param>
    public SymmetryVerifier(IEnumerable<IReadOnlyList<ModelVariable>> groups)
    {
        foreach (var arrays in groups.Where(arrays => arrays[0].Count > 1))
        {
            var names = arrays.Select(array => array.Name).ToHashSet(StringComparer.Ordinal);
            var length = arrays[0].Count;
            _generators.Add(new Permutation(names, index => index <= 2 ? 3 - index : index));
            _generators.Add(new Permutation(names, index => (index % length) + 1));
        }
    }

    /// <summary>Throws unless a condition has the same value in all permutations of every state.</summary>
    /// <exception cref="FormulaException">The condition could not be proved symmetric.</exception>
    public void VerifyCondition(Term condition)
    {
        foreach (var generator in _generators)
        {
            if (NormalForm(generator.Apply(condition)) != NormalForm(condition))
            {
                throw generator.Rejection("this formula treats their elements differently");
            }
        }
    }

    /// <summary>Throws unless every permutation of an instance of an action is an instance of that action.</summary>
    /// <exception cref="FormulaException">The action could not be proved symmetric.</exception>
    public void VerifyAction(IReadOnlyList<ActionInstance> instances)
    {
        if (_generators.Count == 0)
        {
            return;
        }

        var forms = instances.Select(instance => NormalForm(instance, term => term)).ToHashSet(StringComparer.Ordinal);
        foreach (var generator in _generators)
        {
            if (!instances.All(instance => forms.Contains(NormalForm(instance, generator.Apply))))
            {
                throw generator.Rejection("this action treats their elements differently");
            }
        }
    }

    /// <summary>Enumerates the distinct permutations of a condition, starting with the condition itself.</summary>
    public IEnumerable<Term> Orbit(Term condition)
    {
        HashSet<int> seen = [NormalForm(condition)];
        var pending = new Queue<Term>([condition]);
        while (pending.TryDequeue(out var term))
        {
            yield return term;
            foreach (var generator in _generators)
            {
                var image = generator.Apply(term);
                if (seen.Add(NormalForm(image)))
                {
                    pending.Enqueue(image);
                }
            }
        }
    }

    private string NormalForm(ActionInstance instance, Func<Term, Term> map)
    {
        var assignments = instance.Assignments.Select(a => (NormalForm(map(a.Target)), NormalForm(map(a.Value))));
        return $"{NormalForm(map(instance.Guard))} {string.Join(' ', assignments.Order())}";
    }

    /// <summary>Returns a number that only equivalent terms share.</summary>
    private int NormalForm(Term term)
    {
        if (_knownTerms.TryGetValue(term, out var known))
        {
            return known;
        }

        var kind = NormalKind(term);
        var isAssociative = kind
            is TermKind.All or TermKind.Any or TermKind.Add or TermKind.Multiply or TermKind.Min or TermKind.Max;
        var operands = new List<int>();
        foreach (var operand in term.Operands)
        {
            Collect(operand, isAssociative ? kind : null, operands);
        }

        if (isAssociative || kind == TermKind.Equal)
        {
            operands.Sort();
        }

        var text = term.IsConstant
            ? $"{term.IsBoolean} {term.Min:X}"
            : $"{kind} {term.Variable?.Name} {term.Index} {string.Join(' ', operands)}";
        _normalForms.TryAdd(text, _normalForms.Count);
        _knownTerms[term] = _normalForms[text];
        return _normalForms[text];
    }

    /// <summary>Adds the normal form of a term, or those of its operands if it continues a chain.</summary>
    private void Collect(Term term, TermKind? chain, List<int> operands)
    {
        if (NormalKind(term) != chain)
        {
            operands.Add(NormalForm(term));
            return;
        }

        foreach (var operand in term.Operands)
        {
            Collect(operand, chain, operands);
        }
    }

    /// <summary>Treats <c>and</c> and <c>or</c> as commutative only if no operand can be undefined.</summary>
    private static TermKind NormalKind(Term term) => term switch
    {
        { Kind: TermKind.And, MayFail: false } => TermKind.All,
        { Kind: TermKind.Or, MayFail: false } => TermKind.Any,
        _ => term.Kind,
    };

    /// <summary>A permutation of the indexes of one group of arrays.</summary>
    private sealed class Permutation(HashSet<string> arrays, Func<int, int> map)
    {
        public Term Apply(Term term)
        {
            if (term.Variable is { } variable && arrays.Contains(variable.Name))
            {
                return term.Kind == TermKind.Variable
                    ? Term.Read(variable, map(term.Index))
                    : throw Rejection($"an index of {variable.Name} depends on the state");
            }

            Term[] operands = [.. term.Operands.Select(Apply)];
            return operands.SequenceEqual(term.Operands) ? term : term.WithOperands(operands);
        }

        public FormulaException Rejection(string reason) => new(
            $"the symmetry of the arrays [{string.Join(", ", arrays.Order(StringComparer.Ordinal))}] cannot be "
            + $"verified: {reason}; use all, any, count or an action parameter over the whole array, or remove the "
            + "symmetry", offset: 0, "SYMMETRY");
    }
}
