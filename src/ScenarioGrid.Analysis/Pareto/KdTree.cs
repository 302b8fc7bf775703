namespace ScenarioGrid.Analysis.Pareto;

/// <summary>
/// A k-d tree over the objective values of cells. Each node stores the minimum values, the range of standard errors and
/// the earliest position of its cells in the order in which <see cref="UncertainDominance"/> examines them.
/// </summary>
internal sealed class KdTree
{
    private const int LeafSize = 8;

    private readonly double[][] _rows;
    private readonly IReadOnlyList<double[]> _errors;
    private readonly int[] _position;
    private readonly List<Node> _nodes = [];

    public KdTree(double[][] rows, IReadOnlyList<double[]> errors, int[] position)
    {
        _rows = rows;
        _errors = errors;
        _position = position;
        Cells = Enumerable.Range(0, rows.Length).ToArray();
        if (rows.Length > 0)
        {
            Build(0, rows.Length, 0);
        }

        Nodes = [.. _nodes];
    }

    /// <summary>Creates a tree for rows without standard errors or sort positions.</summary>
    public KdTree(double[][] rows)
        : this(rows, Array.ConvertAll(rows, r => new double[r.Length]), new int[rows.Length])
    {
    }

    /// <summary>The nodes, with the root first. A leaf has Left = 0.</summary>
    public Node[] Nodes { get; }

    /// <summary>The cell indices. A node contains those from Begin up to, but excluding, End.</summary>
    public int[] Cells { get; }

    private int Build(int begin, int end, int depth)
    {
        var number = _nodes.Count;
        var node = CreateNode(begin, end);
        _nodes.Add(node);
        if (end - begin > LeafSize)
        {
            var axis = depth % _rows[0].Length;
            Array.Sort(Cells, begin, end - begin, Comparer<int>.Create((a, b) =>
                _rows[a][axis] != _rows[b][axis] ? _rows[a][axis].CompareTo(_rows[b][axis]) : a.CompareTo(b)));
            var middle = begin + (end - begin) / 2;
            var left = Build(begin, middle, depth + 1);
            _nodes[number] = node with { Left = left, Right = Build(middle, end, depth + 1) };
        }

        return number;
    }

    private Node CreateNode(int begin, int end)
    {
        var width = _rows[0].Length;
        var minValues = new double[width];
        var errorMin = new double[width];
        var errorMax = new double[width];
        Array.Fill(minValues, double.PositiveInfinity);
        Array.Fill(errorMin, double.PositiveInfinity);
        var first = int.MaxValue;
        for (var i = begin; i < end; i++)
        {
            var cell = Cells[i];
            first = Math.Min(first, _position[cell]);
            for (var j = 0; j < width; j++)
            {
                minValues[j] = Math.Min(minValues[j], _rows[cell][j]);
                errorMin[j] = Math.Min(errorMin[j], _errors[cell][j]);
                errorMax[j] = Math.Max(errorMax[j], _errors[cell][j]);
            }
        }

        return new Node(begin, end, Left: 0, Right: 0, first, minValues, errorMin, errorMax);
    }

    internal readonly record struct Node(
        int Begin, int End, int Left, int Right, int FirstPosition,
        double[] MinValues, double[] MinErrors, double[] MaxErrors);
}
